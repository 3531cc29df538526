setup: [./schema.sql]
topics:
  canteen: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - http: { post: /topup, idempotent: true, json: { платёж: ПЛ-3001, карта: К-512, сумма: 800 } }
  - http: { post: /topup, idempotent: true, json: { платёж: ПЛ-3002, карта: К-640, сумма: 1250 } }
