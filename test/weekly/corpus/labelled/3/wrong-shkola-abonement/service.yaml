setup: [./schema.sql]
topics:
  oplaty: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send: { topic: oplaty, key: u1, value: { платёж: П-301, ученик: Лаптев, секция: шахматы, дней: 30, сумма: 3200 } }
  - send: { topic: oplaty, key: u2, value: { платёж: П-302, ученик: Юдина, секция: плавание, дней: 7, сумма: 1100 } }
