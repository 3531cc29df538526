databases:
  shop: { setup: [./shop.sql] }
  billing: { setup: [./billing.sql] }
topics: { orders: { partitions: 1 }, payments: { partitions: 1 } }
processes:
  shop: { run: exec node service.mjs shop, database: shop }
  billing: { run: exec node service.mjs billing, database: billing }
input:
  - http: { to: shop, post: /orders, json: { id: e1, amount: 20 } }
  - http: { to: shop, post: /orders, json: { id: e2, amount: 30 } }
recovery-timeout: 3s
known:
  - { is: lost, origin: billing/payments, after: [kill, error] }
  - { is: lost, origin: shop/outbox, after: [kill, error] }
