setup: [./schema.sql]
topics:
  orders: { partitions: 1 }
  moves: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send: { topic: orders, key: у-101, value: { приказ: ПР-58, ученик: у-101, класс: 6Б } }
  - send: { topic: orders, key: у-117, value: { приказ: ПР-59, ученик: у-117, класс: 8А } }
