setup: [./schema.sql]
topics:
  changes: { partitions: 1 }
  table-history: { partitions: 1 }
on-poison: drops
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: changes
      key: customers
      value: { event_id: e1, table: customers, version: 1, columns: [name, city] }
  - send:
      topic: changes
      key: customers
      value: { event_id: e2, table: customers, version: 1, values: [anna, Oslo] }
  - send:
      topic: changes
      key: customers
      value: { event_id: e3, table: customers, version: 1, values: [ben, Porto] }
