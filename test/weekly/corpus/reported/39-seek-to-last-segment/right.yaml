setup: [./schema.sql]
topics:
  documents: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - send:
      topic: documents
      key: d1
      value: { event_id: d1, part: 1, parts: 2, text: The lease begins in May }
  - send:
      topic: documents
      key: d1
      value: { event_id: d1, part: 2, parts: 2, text: and runs for a year. }
  - send:
      topic: documents
      key: d2
      value: { event_id: d2, part: 1, parts: 1, text: The rent is paid. }
