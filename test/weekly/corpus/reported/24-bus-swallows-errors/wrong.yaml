setup: [./schema.sql]
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /deliveries
      json: { id: d1, carrier: anna, fee: 120 }
      idempotent: true
  - http:
      post: /deliveries
      json: { id: d2, carrier: anna, fee: 80 }
      idempotent: true
