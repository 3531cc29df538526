setup: [./schema.sql]
topics:
  builds: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /hooks
      json: { delivery: h1, repository: shop, branch: main }
      idempotent: true
  - http:
      post: /hooks
      json: { delivery: h2, repository: docs, branch: main }
      idempotent: true
