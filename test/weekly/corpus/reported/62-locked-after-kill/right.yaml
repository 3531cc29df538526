setup: [./schema.sql]
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /policies
      json: { id: j1, customer: anna, premium: 120 }
      idempotent: true
  - http:
      post: /policies
      json: { id: j2, customer: ben, premium: 340 }
      idempotent: true
