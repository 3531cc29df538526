setup: [./schema.sql]
topics:
  deposits: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: deposits
      key: anna
      value: { event_id: e1, account: anna, amount: 30 }
  - send:
      topic: deposits
      key: anna
      value: { event_id: e2, account: anna, amount: 50 }
