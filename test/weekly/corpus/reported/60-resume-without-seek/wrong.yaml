setup: [./schema.sql]
topics:
  purchases: { partitions: 3 }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: purchases
      key: anna
      value: { event_id: e1, member: anna, points: 12 }
  - send:
      topic: purchases
      key: anna
      value: { event_id: e2, member: anna, points: 30 }
