databases:
  shop: { setup: [./shop.sql] }
  billing: { setup: [./billing.sql] }
processes:
  shop: { run: exec node shop.mjs right, database: shop }
  billing: { run: exec node billing.mjs right, database: billing }
input:
  - http: { to: shop, post: /orders, json: { customer: anna, amount: 30 } }
  - http: { to: shop, post: /orders, json: { customer: boris, amount: 50 } }
recovery-timeout: 5s
