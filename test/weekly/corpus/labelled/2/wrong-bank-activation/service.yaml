setup: [./schema.sql]
topics:
  cards: { partitions: 1 }
stubs:
  mail: { json: { принято: true } }
env:
  MAIL_URL: ${stubs.mail.url}
processes:
  app: node main.mjs
input:
  - send: { topic: cards, key: C-7001, value: { карта: C-7001, почта: anna@example.test } }
  - send: { topic: cards, key: C-7002, value: { карта: C-7002, почта: oleg@example.test } }
