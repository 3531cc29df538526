setup: [./schema.sql]
topics:
  refunds: { partitions: 3 }
  refunds-retry: { partitions: 3 }
stubs:
  bank: {}
processes:
  service:
    run: node main.mjs
    env:
      BANK_URL: ${stubs.bank.url}
input:
  - send:
      topic: refunds
      key: anna
      value: { event_id: e1, customer: anna, amount: 30 }
  - send:
      topic: refunds
      key: ben
      value: { event_id: e2, customer: ben, amount: 50 }
