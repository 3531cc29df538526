setup: [./schema.sql]
topics:
  booking-events: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /bookings
      json: { id: b1, customer: anna, truck: t7 }
      idempotent: true
  - http:
      post: /bookings
      json: { id: b2, customer: ben, truck: t9 }
      idempotent: true
