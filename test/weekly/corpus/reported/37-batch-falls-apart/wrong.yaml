setup: [./schema.sql]
stubs:
  bank: {}
processes:
  service:
    run: node main.mjs
    env:
      BANK_URL: ${stubs.bank.url}
input:
  - http:
      post: /payrolls
      json: { id: may, transfers: [{ to: anna, amount: 3100 }, { to: ben, amount: 2800 }] }
      idempotent: true
  - http:
      post: /payrolls
      json: { id: june, transfers: [{ to: anna, amount: 3100 }, { to: ben, amount: 2950 }] }
      idempotent: true
