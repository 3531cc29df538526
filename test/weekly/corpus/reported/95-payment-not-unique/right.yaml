setup: [./schema.sql, ./unique.sql]
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /webhooks
      json: { payment: p1, account: anna, cents: 3000 }
      idempotent: true
  - http:
      post: /webhooks
      json: { payment: p2, account: ben, cents: 5000 }
      idempotent: true
  - http:
      post: /webhooks
      json: { payment: p3, account: anna, cents: 2000 }
      idempotent: true
