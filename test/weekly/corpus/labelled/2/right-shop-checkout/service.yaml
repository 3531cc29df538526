setup: [./schema.sql]
topics:
  order-events: { partitions: 2 }
processes:
  app: node main.mjs
input:
  - http:
      {
        post: /orders,
        idempotent: true,
        headers: { Idempotency-Key: cart-5501 },
        json: { customer: anna, sku: KETTLE, qty: 1 },
      }
  - http:
      {
        post: /orders,
        idempotent: true,
        headers: { Idempotency-Key: cart-5502 },
        json: { customer: boris, sku: MUG, qty: 4 },
      }
