setup: [./schema.sql]
env: { FIXED: "1" }
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - http:
      post: /jobs
      json: { id: j1, layer: roads, style: light }
      idempotent: true
  - http:
      post: /jobs
      json: { id: j2, layer: roads, style: dark }
      idempotent: true
