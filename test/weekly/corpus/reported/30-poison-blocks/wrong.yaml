setup: [./schema.sql]
topics:
  patients: { partitions: 3 }
  patients-dead: { partitions: 1 }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: patients
      key: north
      value: { event_id: e1, id: p1, clinic: north, born: "1984-05-12" }
  - send:
      topic: patients
      key: north
      value: { event_id: e2, id: p2, clinic: north, born: "1990-02-30" }
  - send:
      topic: patients
      key: north
      value: { event_id: e3, id: p3, clinic: north, born: "2001-11-03" }
