setup: [./schema.sql]
topics:
  payments: { partitions: 3 }
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/26-commit-on-receipt
input:
  - send:
      topic: payments
      key: i1
      value: { event_id: p1, invoice: i1, amount: 60 }
  - send:
      topic: payments
      key: i1
      value: { event_id: p2, invoice: i1, amount: 40 }
