setup: [./schema.sql]
topics:
  cart-items: { partitions: 3 }
  cart-snapshots: { partitions: 1 }
env: { FIXED: "1" }
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - send:
      topic: cart-items
      key: c1
      value: { event_id: i1, cart: c1, price: 20 }
  - send:
      topic: cart-items
      key: c1
      value: { event_id: i2, cart: c1, price: 15 }
