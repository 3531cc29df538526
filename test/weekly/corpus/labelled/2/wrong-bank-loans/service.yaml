setup: [./schema.sql]
topics:
  applications: { partitions: 1 }
stubs:
  bureau: { json: { score: 742 } }
env:
  BUREAU_URL: ${stubs.bureau.url}
processes:
  app: node main.mjs
input:
  - send: { topic: applications, key: c-90, value: { applicationNo: LA-2201, customer: c-90, amount: 8000 } }
  - send: { topic: applications, key: c-94, value: { applicationNo: LA-2202, customer: c-94, amount: 15000 } }
