id: failing-late-work
title: Work of an earlier step cannot go on
teaches: What a late reply lets go on still belongs to the step that began it.

databases:
  shop: { schema: "CREATE TABLE payments (event_id text)" }
topics:
  orders: { partitions: 1 }
events:
  e1: { topic: orders, key: anna, value: { event_id: e1, customer: anna } }
  e2: { topic: orders, key: anna, value: { event_id: e2 } }
groups:
  billing: { topic: orders, reset: earliest }
actors:
  A: { database: shop, group: billing }
  M: { group: billing, subscribe: true }
invariants:
  - name: no-payments
    database: shop
    sql: SELECT event_id FROM payments WHERE event_id = 'refund'
    message: A refund was paid.

steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - A: { fetch: 2 }
    as: batch
  - A: INSERT INTO payments VALUES (${each.value.customer})
    each: batch
    fault: { delay: now }
  - say: The first reply comes, and the second record has no customer.
    label: now
  - M: { seek: { partition: 0, offset: 0 } }
  - A: BEGIN
    expect: { violates: [] }
  - crash: A
  - restart: A
  - A: SELECT count(*) FROM payments
    expect: { rows: [[1]] }
