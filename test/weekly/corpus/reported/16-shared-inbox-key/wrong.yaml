setup: [./schema.sql]
topics:
  purchases: { partitions: 3 }
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/16-shared-inbox-key
input:
  - send:
      topic: purchases
      key: anna
      value: { event_id: p1, customer: anna, total: 30 }
  - send:
      topic: purchases
      key: anna
      value: { event_id: p2, customer: anna, total: 50 }
expect:
  - sql: SELECT due, points FROM balances FULL JOIN loyalty USING (customer)
    rows: [{ due: 80, points: 8 }]
