setup: [./schema.sql]
stubs:
  gateway: {}
processes:
  service:
    run: node main.mjs
    env:
      GATEWAY_URL: ${stubs.gateway.url}
input:
  - http:
      post: /notifications
      json: { id: n1, device: phone-1, subject: new-message }
      idempotent: true
  - http:
      post: /notifications
      json: { id: n2, device: phone-2, subject: missed-call }
      idempotent: true
