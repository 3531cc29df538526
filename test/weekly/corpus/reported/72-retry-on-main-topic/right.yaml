setup: [./schema.sql]
topics:
  orders: { partitions: 3 }
  billing-retries: { partitions: 3 }
stubs:
  mail: {}
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
    env:
      MAIL_URL: ${stubs.mail.url}
input:
  - send:
      topic: orders
      key: anna
      value: { event_id: e1, customer: anna, amount: 30 }
  - send:
      topic: orders
      key: ben
      value: { event_id: e2, customer: ben, amount: 50 }
