setup: [./schema.sql]
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - http:
      post: /commits
      json: { id: c1, project: atlas, files: 3 }
      idempotent: true
  - http:
      post: /commits
      json: { id: c2, project: atlas, files: 1 }
      idempotent: true
