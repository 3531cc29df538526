setup: [./schema.sql]
topics:
  trips: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: trips
      key: anna
      value: { event_id: t1, driver: anna, fare: 30 }
  - send:
      topic: trips
      key: anna
      value: { event_id: t2, driver: anna, fare: 50 }
