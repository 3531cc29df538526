setup: [./schema.sql]
topics:
  file-events: { partitions: 3 }
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/14-fire-and-forget
input:
  - http:
      post: /files
      json: { id: f1, owner: anna, bytes: 2048 }
      idempotent: true
  - http:
      post: /files
      json: { id: f2, owner: ben, bytes: 512 }
      idempotent: true
