setup: [./schema.sql]
topics:
  application-events: { partitions: 3, ordered: true }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /applications/status
      json: { change_id: c1, id: a1, status: submitted }
      idempotent: true
  - http:
      post: /applications/status
      json: { change_id: c2, id: a1, status: signed }
      idempotent: true
  - http:
      post: /applications/status
      json: { change_id: "c3-${n}", id: a1, status: approved }
      repeat: 50
      idempotent: true
