setup: [./schema.sql]
topics:
  lineage: { partitions: 3, ordered: true }
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - http:
      post: /run-events
      json: { run: nightly, state: started }
      idempotent: true
  - http:
      post: /run-events
      json: { run: load-orders, parent: nightly, state: completed }
      idempotent: true
  - http:
      post: /run-events
      json: { run: nightly, state: completed }
      idempotent: true
