id: failing-stopped-bytes
title: A statement goes too far
teaches: A run that is stopped says nothing of what it has not come to.

databases:
  shop: { schema: "CREATE TABLE payments (event_id text)", roles: { effect: payments } }
actors:
  A: { database: shop }
invariants: [one-row-per-event, drained]

steps:
  - A: INSERT INTO payments VALUES ('e1')
  - A: SELECT repeat('x', 17 * 1024 * 1024)
  - A: INSERT INTO payments VALUES ('e2')
end:
  tables: { shop.payments: [[e1], [e2]] }
