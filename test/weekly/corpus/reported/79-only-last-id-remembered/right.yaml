setup: [./schema.sql]
topics:
  transfers: { partitions: 1 }
on-poison: drops
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: transfers
      key: t1
      value: { event_id: t1, account: anna, amount: 30 }
  - send:
      topic: transfers
      key: t2
      value: { event_id: t2, account: ben, amount: 50 }
  - send:
      topic: transfers
      key: t3
      value: { event_id: t3, account: anna, amount: 20 }
