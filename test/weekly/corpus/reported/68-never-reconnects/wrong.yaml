setup: [./schema.sql]
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - http:
      post: /jobs
      json: { id: j1, device: switch-1, ports: 24 }
      idempotent: true
  - http:
      post: /jobs
      json: { id: j2, device: switch-2, ports: 48 }
      idempotent: true
