setup: [./schema.sql]
topics:
  product-events: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - http:
      post: /products
      json: { sku: s1, title: Desk lamp }
      idempotent: true
  - http:
      post: /products
      json: { sku: s2, title: Standing desk with oak top and two electric motors }
      idempotent: true
