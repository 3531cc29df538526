setup: [./schema.sql]
topics:
  task-events: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /tasks
      json: { session: s1, tasks: [t1, t2] }
      idempotent: true
  - http:
      post: /tasks/cancel
      json: { session: s1, task: t1, request_key: k1 }
      idempotent: true
  - http:
      post: /tasks/cancel
      json: { session: s1, task: t2, request_key: k1 }
      idempotent: true
expect:
  - { topic: task-events, count: 2 }
