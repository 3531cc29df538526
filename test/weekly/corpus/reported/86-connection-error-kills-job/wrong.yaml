setup: [./schema.sql]
stubs:
  payments: { json: { status: succeeded } }
processes:
  service:
    run: node main.mjs
    env:
      PAYMENTS_URL: ${stubs.payments.url}
input:
  - http:
      post: /invoices
      json: { id: i1, customer: anna, amount: 3000 }
      idempotent: true
  - http:
      post: /invoices
      json: { id: i2, customer: ben, amount: 5000 }
      idempotent: true
