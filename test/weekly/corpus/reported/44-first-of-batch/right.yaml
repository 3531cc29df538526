setup: [./schema.sql]
topics:
  reviews: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: reviews
      key: lamp
      value: { event_id: r1, product: lamp, stars: 5 }
  - send:
      topic: reviews
      key: lamp
      value: { event_id: r2, product: lamp, stars: 3 }
  - send:
      topic: reviews
      key: desk
      value: { event_id: r3, product: desk, stars: 4 }
