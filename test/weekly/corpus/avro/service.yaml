setup: [./schema.sql]
topics:
  orders: { schema: [./money.avsc, ./order.avsc] }
  invoices: { schema: ./invoice.avsc }
processes:
  billing: ./bin/billing
input:
  - send: { topic: orders, key: anna, value: { id: o1, customer: anna, price: { cents: 3000 } } }
  - send: { topic: orders, key: anna, value: { id: o2, customer: anna, price: { cents: 5000 }, coupon: spring } }
recovery-timeout: 6s
