setup: [./schema.sql]
topics:
  orders: { partitions: 3 }
  invoices: { partitions: 3 }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: orders
      key: anna
      value: { event_id: e1, order: o1, customer: anna, amount: 30 }
  - send:
      topic: orders
      key: ben
      value: { event_id: e2, order: o2, customer: ben, amount: 50 }
