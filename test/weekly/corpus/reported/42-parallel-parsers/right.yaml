setup: [./schema.sql]
topics:
  prices: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/42-parallel-parsers
input:
  - send:
      topic: prices
      key: desk
      value: { event_id: d1, sku: desk, price: 200 }
  - send:
      topic: prices
      key: lamp
      value: { event_id: l1, sku: lamp, price: 40 }
  - send:
      topic: prices
      key: lamp
      value: { event_id: l2, sku: lamp, price: 35 }
