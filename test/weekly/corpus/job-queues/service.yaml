setup: [./schema.sql]
topics: { order-events: { partitions: 1 } }
processes:
  shop: ./bin/river
input:
  - http: { to: shop, post: /orders, json: { id: e1, amount: 20 } }
  - http: { to: shop, post: /orders, json: { id: e2, amount: 30 } }
