setup: [./schema.sql]
topics:
  order-events: { partitions: 3 }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /orders
      json: { id: o1, customer: anna, total: 70 }
      idempotent: true
  - http:
      post: /orders
      json: { id: o2, customer: ben, total: 25 }
      idempotent: true
expect:
  - sql: SELECT order_id FROM order_activity ORDER BY order_id
    rows: [[o1], [o2]]
