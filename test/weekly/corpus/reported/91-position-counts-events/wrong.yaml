setup: [./schema.sql]
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /deposits
      json: { id: d1, account: anna, amount: 30 }
      idempotent: true
  - http:
      post: /deposits
      json: { id: d2, account: ben, amount: 50 }
      idempotent: true
  - http:
      post: /deposits
      json: { id: d3, account: anna, amount: 20 }
      idempotent: true
