setup: [./schema.sql]
topics:
  checkouts: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send:
      {
        topic: checkouts,
        key: anna,
        value: { messageId: m-1, cartId: c-71, customer: anna, items: [{ sku: mug, qty: 2, priceCents: 950 }] },
      }
  - send:
      {
        topic: checkouts,
        key: ben,
        value: { messageId: m-2, cartId: c-72, customer: ben, items: [{ sku: lamp, qty: 1, priceCents: 4200 }] },
      }
