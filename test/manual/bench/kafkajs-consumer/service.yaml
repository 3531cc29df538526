setup: [./schema.sql]
processes:
  consumer: node consumer.mjs
input:
  - send: { topic: payments, key: anna, value: { id: e1, account: anna, amount: 30 } }
  - send: { topic: payments, key: anna, value: { id: e2, account: anna, amount: 50 } }
