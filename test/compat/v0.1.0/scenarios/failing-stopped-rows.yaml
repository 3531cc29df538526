id: failing-stopped-rows
title: A statement goes too far
teaches: A run that is stopped says nothing of what it has not come to.

databases:
  shop: { schema: "CREATE TABLE payments (event_id text)", roles: { effect: payments } }
actors:
  A: { database: shop }
invariants: [one-row-per-event, drained]

steps:
  - A: INSERT INTO payments VALUES ('e1')
  - A: SELECT n FROM generate_series(1, 10001) AS n
  - A: INSERT INTO payments VALUES ('e2')
end:
  tables: { shop.payments: [[e1], [e2]] }
