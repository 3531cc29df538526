setup: [./schema.sql]
processes:
  app: node main.mjs
input:
  - http: { post: /pokupki, idempotent: true, json: { операция: ОП-9001, клиент: К-15, сумма: 4300 } }
  - http: { post: /pokupki, idempotent: true, json: { операция: ОП-9002, клиент: К-22, сумма: 12990 } }
