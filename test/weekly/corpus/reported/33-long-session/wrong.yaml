setup: [./schema.sql]
topics:
  purchases: { partitions: 3 }
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - send:
      topic: purchases
      key: anna
      value: { event_id: p1, member: anna, points: 12 }
  - send:
      topic: purchases
      key: anna
      value: { event_id: p2, member: anna, points: 30 }
