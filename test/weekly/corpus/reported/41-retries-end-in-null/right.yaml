setup: [./schema.sql]
topics:
  readings: { partitions: 3 }
stubs:
  registry: { json: { unit: kWh } }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
    env:
      REGISTRY_URL: ${stubs.registry.url}
input:
  - send:
      topic: readings
      key: m1
      value: { event_id: r1, meter: m1, format: 7, amount: 12 }
  - send:
      topic: readings
      key: m2
      value: { event_id: r2, meter: m2, format: 7, amount: 30 }
