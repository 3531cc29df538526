databases:
  shop: { schema: ./billing.sql }
topics:
  orders: { partitions: 1 }
events:
  e1: { topic: orders, key: o1, value: { event_id: e1, order_id: o1, sku: tea, amount: 2, version: 1 } }
  e2: { topic: orders, key: o1, value: { event_id: e2, order_id: o1, sku: tea, amount: 3, version: 2 } }
groups:
  billing: { topic: orders, reset: earliest }
actors:
  publisher: {}
  C1: { database: shop, group: billing }
define:
  read: { fetch: 1, as: batch }
  done:
    commit-offset: { partition: "${batch.partition}", offset: "${batch.next}" }
