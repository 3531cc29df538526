setup: [./schema.sql]
topics:
  club-payments: { partitions: 1 }
processes:
  club: node main.mjs
input:
  - send: { topic: club-payments, key: ann, value: { paymentId: pay-301, customer: ann, amountCents: 899, days: 30 } }
  - send: { topic: club-payments, key: bob, value: { paymentId: pay-302, customer: bob, amountCents: 2399, days: 90 } }
