setup: [./schema.sql]
topics:
  readings: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - send:
      topic: readings
      key: m7
      value: { event_id: r1, meter: m7, kwh: 4 }
  - send:
      topic: readings
      key: m7
      value: { event_id: r2, meter: m7, kwh: 9 }
