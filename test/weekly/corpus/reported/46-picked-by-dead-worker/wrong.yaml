setup: [./schema.sql]
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - http:
      post: /jobs
      json: { id: j1, customer: anna, hours: 3, rate: 80 }
      idempotent: true
  - http:
      post: /jobs
      json: { id: j2, customer: ben, hours: 5, rate: 60 }
      idempotent: true
