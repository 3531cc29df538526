setup: [./schema.sql]
topics:
  user-events: { partitions: 3 }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /users
      json: { id: u1, email: anna@example.com }
      idempotent: true
  - http:
      post: /users
      json: { id: u2, email: ben@example.com }
      idempotent: true
