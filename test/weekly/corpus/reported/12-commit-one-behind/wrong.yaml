setup: [./schema.sql]
topics:
  donations: { partitions: 3 }
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - send:
      topic: donations
      key: roof
      value: { event_id: d1, campaign: roof, amount: 20 }
  - send:
      topic: donations
      key: roof
      value: { event_id: d2, campaign: roof, amount: 75 }
