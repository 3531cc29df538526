setup: [./schema.sql]
topics:
  order-events: { partitions: 2 }
processes:
  api: node main.mjs
input:
  - http:
      {
        post: /orders,
        idempotent: true,
        headers: { Idempotency-Key: cart-81f2 },
        json: { email: ann@example.com, lines: [{ sku: MUG, qty: 2 }, { sku: TEA, qty: 1 }] },
      }
  - http:
      {
        post: /orders,
        idempotent: true,
        headers: { Idempotency-Key: cart-93c7 },
        json: { email: bob@example.com, lines: [{ sku: TEA, qty: 3 }] },
      }
