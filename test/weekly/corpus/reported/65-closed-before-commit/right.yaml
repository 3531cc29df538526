postgres: none
topics:
  addresses: { partitions: 3 }
  labels: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/65-closed-before-commit
input:
  - send:
      topic: addresses
      key: anna
      value: { event_id: e1, customer: anna, city: Graz }
  - send:
      topic: addresses
      key: ben
      value: { event_id: e2, customer: ben, city: Porto }
  - send:
      topic: addresses
      key: cleo
      value: { event_id: e3, customer: cleo, city: Turku }
