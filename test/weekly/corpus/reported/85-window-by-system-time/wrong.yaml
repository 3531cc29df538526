setup: [./schema.sql]
topics:
  sales: { partitions: 3 }
on-poison: drops
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: sales
      key: north
      value: { event_id: e1, shop: north, amount: 30, sold_at: "2025-03-10T09:00:10Z" }
  - send:
      topic: sales
      key: south
      value: { event_id: e2, shop: south, amount: 50, sold_at: "2025-03-10T09:00:40Z" }
  - send:
      topic: sales
      key: north
      value: { event_id: e3, shop: north, amount: 20, sold_at: "2025-03-10T09:01:05Z" }
