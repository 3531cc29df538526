setup: [./schema.sql]
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /runs
      json: { id: r1, customer: anna, plan: basic }
      idempotent: true
  - http:
      post: /runs
      json: { id: r2, customer: ben, plan: team }
      idempotent: true
