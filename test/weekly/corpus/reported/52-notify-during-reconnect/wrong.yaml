setup: [./schema.sql]
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /bookings
      json: { id: b1, show: hamlet, seats: 2 }
      idempotent: true
  - http:
      post: /bookings
      json: { id: b2, show: hamlet, seats: 4 }
      idempotent: true
