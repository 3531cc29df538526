setup: [./schema.sql]
stubs:
  mailer: {}
processes:
  service:
    run: node main.mjs
    env:
      MAILER_URL: ${stubs.mailer.url}
input:
  - http:
      post: /messages/send
      json: { id: m1, recipient: anna@example.com, subject: Your invoice }
      idempotent: true
  - http:
      post: /messages/send
      json: { id: m2, recipient: ben@example.com, subject: Welcome }
      idempotent: true
