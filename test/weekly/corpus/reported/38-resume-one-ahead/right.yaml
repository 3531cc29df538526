setup: [./schema.sql]
topics:
  ticket-sales: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/38-resume-one-ahead
input:
  - send:
      topic: ticket-sales
      key: tosca
      value: { event_id: s1, show: tosca, seats: 2 }
  - send:
      topic: ticket-sales
      key: tosca
      value: { event_id: s2, show: tosca, seats: 4 }
