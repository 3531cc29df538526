setup: [./schema.sql]
topics:
  plan-payments: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send:
      { topic: plan-payments, key: pt-31, value: { paymentId: pay-71, patient: pt-31, days: 30, amountCents: 4900 } }
  - send:
      { topic: plan-payments, key: pt-58, value: { paymentId: pay-72, patient: pt-58, days: 90, amountCents: 12900 } }
