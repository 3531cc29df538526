setup: [./schema.sql]
stubs: { mail: {} }
env: { MAIL_URL: "${stubs.mail.url}" }
processes:
  shop: exec node shop.mjs
input:
  - http: { to: shop, post: /orders, json: { id: e1, amount: 20 } }
  - http: { to: shop, post: /orders, json: { id: e2, amount: 30 } }
recovery-timeout: 5s
