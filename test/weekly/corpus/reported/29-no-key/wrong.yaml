setup: [./schema.sql]
topics:
  switch-events: { partitions: 3, ordered: true }
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - http:
      post: /changes
      json: { id: c1, switch: sw1, state: added }
      idempotent: true
  - http:
      post: /changes
      json: { id: c2, switch: sw1, state: active }
      idempotent: true
  - http:
      post: /changes
      json: { id: c3, switch: sw1, state: offline }
      idempotent: true
