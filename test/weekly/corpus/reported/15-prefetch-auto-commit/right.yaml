setup: [./schema.sql]
topics:
  deliveries: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - send:
      topic: deliveries
      key: lamp
      value: { event_id: d1, sku: lamp, units: 10 }
  - send:
      topic: deliveries
      key: lamp
      value: { event_id: d2, sku: lamp, units: 4 }
