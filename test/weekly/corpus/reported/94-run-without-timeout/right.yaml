setup: [./schema.sql]
stubs:
  plugin: {}
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
    env:
      PLUGIN_URL: ${stubs.plugin.url}
input:
  - http:
      post: /runs
      json: { id: r1, job: backup }
      idempotent: true
  - http:
      post: /runs
      json: { id: r2, job: report }
      idempotent: true
  - http:
      post: /runs
      json: { id: r3, job: backup }
      idempotent: true
