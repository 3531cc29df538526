setup: [./schema.sql]
topics:
  shop-totals: { partitions: 3, ordered: true }
env: { FIXED: "1" }
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - http:
      post: /sales
      json: { id: s1, shop: north, amount: 40 }
      idempotent: true
  - http:
      post: /sales
      json: { id: s2, shop: south, amount: 15 }
      idempotent: true
expect:
  - { topic: shop-totals, count: 2 }
