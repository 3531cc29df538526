setup: [./schema.sql]
topics:
  orders: { partitions: 1 }
processes:
  service: node index.cjs
input:
  - send: { topic: orders, key: anna, value: { event_id: e1, amount: 30 } }
  - send: { topic: orders, key: anna, value: { event_id: e2, amount: 50 } }
on-poison: blocks
recovery-timeout: 15s
