setup: [./schema.sql]
stubs:
  carrier: {}
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
    env:
      CARRIER_URL: ${stubs.carrier.url}
input:
  - http:
      post: /orders
      json: { id: o1, parcels: [p1, p2] }
      idempotent: true
  - http:
      post: /orders
      json: { id: o2, parcels: [p3] }
      idempotent: true
