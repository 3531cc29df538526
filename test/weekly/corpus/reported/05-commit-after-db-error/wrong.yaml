setup: [./schema.sql]
topics:
  usage: { partitions: 3 }
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/05-commit-after-db-error
input:
  - send:
      topic: usage
      key: acme
      value: { event_id: u1, customer: acme, units: 12 }
  - send:
      topic: usage
      key: acme
      value: { event_id: u2, customer: acme, units: 5 }
