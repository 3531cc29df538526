setup: [./schema.sql]
topics:
  views: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /pause
      json: { revision: 1 }
      idempotent: true
  - send:
      topic: views
      key: anna
      value: { event_id: v1, page: pricing }
  - http:
      post: /resume
      json: { revision: 2 }
      idempotent: true
