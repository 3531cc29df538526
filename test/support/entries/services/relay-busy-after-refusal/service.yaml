setup: [./schema.sql]
topics:
  orders: { partitions: 1 }
processes:
  service: node index.cjs
input:
  - http: { post: /orders, json: { event_id: e1, amount: 30 } }
  - http: { post: /orders, json: { event_id: e2, amount: 50 } }
on-slow-dependency: blocks
recovery-timeout: 15s
