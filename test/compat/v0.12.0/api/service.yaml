setup: [./schema.sql]
topics:
  orders: { schema: ./order.avsc }
stubs:
  bank:
    status: 201
    json: { id: "ch_${uuid}", amount: "${request.json.amount}" }
    headers: { Location: "/charges/ch_${uuid}" }
processes:
  billing:
    run: exec node billing.mjs
    env:
      BANK_URL: ${stubs.bank.url}
      BILLING_DSN: $DATABASE_URL
      REGISTRY_URL: ${registry.url}
input:
  - send: { topic: orders, key: anna, value: { id: o1, amount: 30 } }
  - send: { topic: orders, key: anna, value: { id: o2, amount: 50 } }
on-poison: blocks
on-call-failure: gives-up
on-refusal: ignores
on-bad-input: spreads
on-late-copy: overwrites
