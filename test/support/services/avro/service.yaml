setup: [./schema.sql]
topics:
  orders: { schema: [./money.avsc, ./order.avsc] }
processes:
  billing: node billing.mjs fixed
input:
  - send: { topic: orders, key: anna, value: { id: o1, customer: anna, price: { cents: 3000 } } }
  - send: { topic: orders, key: anna, value: { id: o2, customer: anna, price: { cents: 5000 }, coupon: spring } }
