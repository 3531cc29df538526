setup: [./schema.sql]
stubs:
  rails: { status: 201, json: { state: accepted } }
env:
  RAILS_URL: ${stubs.rails.url}
processes:
  payouts: node main.mjs
input:
  - http:
      { post: /withdrawals, idempotent: true, json: { clientRef: W-11, account: SAV-1, toIban: DE4401, amount: 250 } }
  - http:
      { post: /withdrawals, idempotent: true, json: { clientRef: W-12, account: SAV-1, toIban: FR7602, amount: 90 } }
