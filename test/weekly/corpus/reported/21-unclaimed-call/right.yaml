setup: [./schema.sql]
stubs:
  platform: {}
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
    env:
      PLATFORM_URL: ${stubs.platform.url}
input:
  - http:
      post: /articles
      json: { id: a1, title: Spring sale }
      idempotent: true
  - http:
      post: /articles
      json: { id: a2, title: New opening hours }
      idempotent: true
