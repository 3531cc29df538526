setup: [./schema.sql]
topics:
  purchases: { partitions: 3 }
on-poison: drops
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: purchases
      key: anna
      value: { event_id: e1, customer: anna, points: 30 }
  - send:
      topic: purchases
      key: ben
      value: { event_id: e2, customer: ben, points: 50 }
  - send:
      topic: purchases
      key: anna
      value: { event_id: e3, customer: anna, points: 20 }
