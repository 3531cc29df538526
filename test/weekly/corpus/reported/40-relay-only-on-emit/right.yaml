setup: [./schema.sql]
topics:
  review-events: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /reviews
      json: { id: r1, book: Emma, stars: 4 }
      idempotent: true
  - http:
      post: /reviews
      json: { id: r2, book: Ulysses, stars: 5 }
      idempotent: true
