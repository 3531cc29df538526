setup: [./schema.sql]
topics:
  receipts: { partitions: 1 }
  bonuses: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send: { topic: receipts, key: к-5, value: { чек: Ч-00871, покупатель: к-5, сумма: 3200 } }
  - send: { topic: receipts, key: к-8, value: { чек: Ч-00872, покупатель: к-8, сумма: 1500 } }
