setup: [./schema.sql]
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /items
      json: { source: forum, origin: p1, revision: 1, title: Bike for sale }
      idempotent: true
  - http:
      post: /items
      json: { source: forum, origin: p2, revision: 1, title: Lost keys }
      idempotent: true
  - http:
      post: /items
      json: { source: forum, origin: p1, revision: 2, title: Bike is sold }
      idempotent: true
