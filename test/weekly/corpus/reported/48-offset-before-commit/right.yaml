setup: [./schema.sql]
topics:
  cart-events: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: cart-events
      key: c1
      value: { event_id: e1, cart: c1, price: 40 }
  - send:
      topic: cart-events
      key: c1
      value: { event_id: e2, cart: c1, price: 15 }
