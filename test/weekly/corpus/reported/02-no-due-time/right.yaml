setup: [./schema.sql]
stubs:
  mailer: {}
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
    env:
      MAILER_URL: ${stubs.mailer.url}
input:
  - http:
      post: /outbox
      json: { id: m1, recipient: anna@example.com, subject: Your invoice }
      idempotent: true
  - http:
      post: /outbox/send
      json: { id: m1 }
      idempotent: true
