setup: [./schema.sql]
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /renewals
      json: { id: j1, member: anna, plan: monthly }
      idempotent: true
  - http:
      post: /renewals
      json: { id: j2, member: ben, plan: yearly }
      idempotent: true
