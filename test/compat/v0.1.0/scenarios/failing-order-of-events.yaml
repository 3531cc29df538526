id: failing-order-of-events
title: Events come in another order than they happened
teaches: Two producers of one key send in an order of their own.

databases:
  shop:
    schema: |
      CREATE TABLE outbox (event_id text PRIMARY KEY, published_at timestamptz);
      CREATE TABLE payments (event_id text);
    roles:
      source: { table: outbox, pending: published_at }
      effect: { table: payments, group: billing }
topics:
  orders: { partitions: 1 }
events:
  e1: { topic: orders, key: anna, value: { event_id: e1 } }
  e2: { topic: orders, key: anna, value: { event_id: e2 } }
  e3: { topic: orders, key: anna, value: { event_id: e3 } }
groups:
  billing: { topic: orders, reset: latest, committed: { 0: 0 } }
actors:
  A: { database: shop }
  C: { database: shop, group: billing }
invariants: [key-order, no-phantom-event, no-lost-event, effect-once, contiguous-checkpoint, honest-outcome, drained]

steps:
  - A: INSERT INTO outbox VALUES ('e1', NULL), ('e2', NULL)
  - publisher: { produce: e2 }
  - publisher: { produce: e1 }
  - publisher: { produce: e3 }
  - C: { fetch: 1 }
    concludes: applied
  - C: { effect: mail }
  - C: { effect: mail }
  - C: { commit-offset: 2 }
  - A: UPDATE outbox SET published_at = now() WHERE event_id = 'e1'
  - A: INSERT INTO outbox VALUES ('e4', NULL), ('e5', now())
  - delete-records: { topic: orders, partition: 0, before: 2 }
  - C: BEGIN
  - advance: 8d
