setup: [./schema.sql]
stubs:
  receiver: {}
processes:
  service:
    run: node main.mjs
    env:
      RECEIVER_URL: ${stubs.receiver.url}
input:
  - http:
      post: /events
      json: { id: e1, type: note.created, subject: n1 }
      idempotent: true
  - http:
      post: /events
      json: { id: e2, type: note.created, subject: n2 }
      idempotent: true
