setup: [./schema.sql]
topics:
  fees-due: { partitions: 1 }
stubs:
  psp: { json: { access_token: test-token, expires_in: 3600, status: succeeded } }
env:
  PSP_URL: ${stubs.psp.url}
processes:
  app: node main.mjs
input:
  - send:
      { topic: fees-due, key: fam-3, value: { family: fam-3, term: 2027-spring, amountCents: 420000, mandate: MD-3 } }
  - send:
      { topic: fees-due, key: fam-9, value: { family: fam-9, term: 2027-spring, amountCents: 385000, mandate: MD-9 } }
