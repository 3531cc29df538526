setup: [./schema.sql]
topics:
  zakazy: { partitions: 2 }
  rezervy: { partitions: 1 }
processes:
  sklad: node main.mjs
input:
  - send: { topic: zakazy, key: З-101, value: { заказ: З-101, артикул: ЧАЙНИК, количество: 2 } }
  - send: { topic: zakazy, key: З-102, value: { заказ: З-102, артикул: ЧАЙНИК, количество: 5 } }
