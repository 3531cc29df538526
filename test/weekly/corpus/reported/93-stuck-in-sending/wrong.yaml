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
      post: /emails
      json: { id: m1, recipient: anna@example.com, template: welcome }
      idempotent: true
  - http:
      post: /emails
      json: { id: m2, recipient: ben@example.com, template: receipt }
      idempotent: true
