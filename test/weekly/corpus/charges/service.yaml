setup: [./schema.sql]
stubs: { bank: {} }
env: { BANK_URL: "${stubs.bank.url}" }
recovery-timeout: 15s
processes:
  app: node outbox.mjs
input:
  - http: { post: /orders, json: { id: o1, amount: 30 }, idempotent: true }
  - http: { post: /orders, json: { id: o2, amount: 50 }, idempotent: true }
