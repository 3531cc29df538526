setup: [./schema.sql]
stubs:
  bank: { status: 201, json: { accepted: true } }
env: { BANK_URL: "${stubs.bank.url}" }
processes:
  consumer: node consumer.mjs
input:
  - send: { topic: orders, key: anna, value: { id: o1, amount: 30 } }
  - send: { topic: orders, key: anna, value: { id: o2, amount: 50 } }
