setup: [./schema.sql]
processes:
  shop: ./bin/shop
input:
  - http: { post: /orders, json: { id: o1, customer: anna, total: 70 }, idempotent: true }
  - send:
      { topic: payments, key: anna, headers: { _watermill_message_uuid: p1 }, value: { customer: anna, amount: 30 } }
  - send:
      { topic: payments, key: anna, headers: { _watermill_message_uuid: p2 }, value: { customer: anna, amount: 50 } }
# Watermill repeats a nacked message for ever.
on-poison: blocks
recovery-timeout: 10s
