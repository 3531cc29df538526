id: failing-branches
title: Branches that come to different ends
teaches: The report of a scenario with branches says which of them are not as announced.

databases:
  shop: { schema: "CREATE TABLE payments (id serial PRIMARY KEY, event_id text)", roles: { effect: payments } }
actors:
  A: { database: shop }
  B: { database: shop }
invariants: [one-row-per-event]

steps:
  - A: INSERT INTO payments (event_id) VALUES ('e1')
branches:
  right:
    title: One payment
    end: { tables: { shop.payments: [[1, e1]] } }
  twice:
    title: Two payments
    steps:
      - A: INSERT INTO payments (event_id) VALUES ('e1')
        expect: { count: 2 }
  announced:
    end: { violates: [one-row-per-event] }
  stopped:
    steps:
      - A: SELECT n FROM generate_series(1, 10001) AS n
  waiting:
    steps:
      - A: BEGIN
      - A: UPDATE payments SET event_id = 'e2' WHERE id = 1
      - B: UPDATE payments SET event_id = 'e3' WHERE id = 1
