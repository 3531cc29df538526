setup: [./schema.sql]
stubs:
  compute: {}
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
    env:
      COMPUTE_URL: ${stubs.compute.url}
input:
  - http:
      post: /jobs
      json: { id: j1, team: retina, dataset: scan-1 }
      idempotent: true
  - http:
      post: /jobs
      json: { id: j2, team: cortex, dataset: scan-2 }
      idempotent: true
  - http:
      post: /retries
      json: { id: j1, attempt: 1 }
      idempotent: true
