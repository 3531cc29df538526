setup: [./schema.sql]
topics:
  tickets: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /tickets
      json: { id: t1, subject: Login fails }
      idempotent: true
  - http:
      post: /tickets
      json: { id: t2, subject: Missing invoice }
      idempotent: true
