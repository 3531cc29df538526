setup: [./schema.sql]
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/71-retry-limit-ignored
input:
  - http:
      post: /plans
      json: { id: j1, total: 1200, months: 12 }
      idempotent: true
  - http:
      post: /plans
      json: { id: j2, total: 900, months: 6 }
      idempotent: true
