setup: [./schema.sql]
topics:
  quotes: { partitions: 3, ordered: true }
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/20-scan-skips-blocked
input:
  - send:
      topic: quotes
      key: lamp
      value: { event_id: q1, product: lamp, price: 40 }
  - send:
      topic: quotes
      key: lamp
      value: { event_id: q2, product: lamp, price: 35 }
  - send:
      topic: quotes
      key: lamp
      value: { event_id: q3, product: lamp, price: 38 }
