setup: [./schema.sql]
topics:
  zakazy: { partitions: 1 }
processes:
  sklad: node main.mjs
  relay: node main.mjs relay
input:
  - send: { topic: zakazy, key: chai, value: { заказ: "7001", артикул: ЧАЙ-12, количество: 3 } }
  - send: { topic: zakazy, key: chai, value: { заказ: "7002", артикул: ЧАЙ-12, количество: 5 } }
