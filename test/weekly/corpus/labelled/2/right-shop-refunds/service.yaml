setup: [./schema.sql]
topics:
  refund-requests: { partitions: 1 }
  refunds: { partitions: 1 }
stubs:
  auth: { json: { токен: test-token, срок: 3600 } }
  bank: { json: { результат: принят } }
env:
  AUTH_URL: ${stubs.auth.url}
  BANK_URL: ${stubs.bank.url}
processes:
  app: node main.mjs
input:
  - send: { topic: refund-requests, key: з-77, value: { заявка: RF-1001, заказ: з-77, сумма: 2490 } }
  - send: { topic: refund-requests, key: з-81, value: { заявка: RF-1002, заказ: з-81, сумма: 315 } }
