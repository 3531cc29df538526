setup: [./schema.sql]
stubs:
  newsletter: { status: 201 }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
    env:
      NEWSLETTER_URL: ${stubs.newsletter.url}
input:
  - http:
      post: /members
      json: { id: anna, email: anna@example.com }
      idempotent: true
  - http:
      post: /members
      json: { id: ben, email: ben@example.com }
      idempotent: true
