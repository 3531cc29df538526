setup: [./schema.sql]
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/34-parked-again
input:
  - http:
      post: /transitions
      json: { id: t1, job: release, status: running }
      idempotent: true
  - http:
      post: /transitions
      json: { id: t2, job: tests, parent: release, status: done }
      idempotent: true
