setup: [./schema.sql]
stubs:
  templates: { json: { text: "Hello, NAME" } }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
    env:
      TEMPLATES_URL: ${stubs.templates.url}
input:
  - http:
      post: /letters
      json: { id: j1, user: anna, template: welcome }
      idempotent: true
  - http:
      post: /letters
      json: { id: j2, user: ben, template: reminder }
      idempotent: true
