setup: [./schema.sql]
processes:
  app: node main.mjs
stubs:
  gateway: { json: { status: succeeded } }
env:
  PEER_URL: ${stubs.gateway.url}
input:
  - http:
      { post: /payments, idempotent: true, json: { reference: inv-204, merchant: bakery, amount: 1850, currency: EUR } }
  - http:
      {
        post: /payments,
        idempotent: true,
        json: { reference: inv-205, merchant: florist, amount: 6400, currency: EUR },
      }
