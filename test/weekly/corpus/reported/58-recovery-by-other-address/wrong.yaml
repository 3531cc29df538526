setup: [./schema.sql]
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /exports
      json: { id: x1, tenant: acme, month: March }
      idempotent: true
  - http:
      post: /exports
      json: { id: x2, tenant: globex, month: April }
      idempotent: true
