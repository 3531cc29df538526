setup: [./schema.sql]
stubs:
  mail: {}
processes:
  service:
    run: node main.mjs
    env:
      MAIL_URL: ${stubs.mail.url}
input:
  - http:
      post: /messages
      json: { id: m1, to: anna@example.com, subject: Agenda }
      idempotent: true
  - http:
      post: /messages
      json: { id: m2, to: ben@example.com, subject: Minutes }
      idempotent: true
