setup: [./schema.sql]
topics:
  shipments: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /shipments
      json: { id: s1, customer: anna }
      idempotent: true
  - http:
      post: /shipments
      json: { id: s2, customer: ben }
      idempotent: true
