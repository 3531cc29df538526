id: failing-expectations-of-the-end
title: The end is another one than expected
teaches: Long differences are shown with their neighbours, and the rest of very long ones is counted.

databases:
  shop:
    schema: |
      CREATE TABLE numbers (id int PRIMARY KEY);
      CREATE TABLE letters (id text PRIMARY KEY);
      CREATE TABLE payments (event_id text);
    roles: { effect: payments }
  copy: { replica-of: shop, lag: 1s }
topics:
  orders: { partitions: 2 }
events:
  e1: { topic: orders, key: anna, value: { event_id: e1 } }
groups:
  billing: { topic: orders, reset: earliest }
  readers: { topic: orders, reset: earliest }
actors:
  A: { database: shop }
  M: { group: readers, subscribe: true }
invariants: [one-row-per-event]

steps:
  - A: INSERT INTO numbers SELECT generate_series(1, 60)
  - A: INSERT INTO letters SELECT chr(96 + n) FROM generate_series(1, 26) AS n
  - A: INSERT INTO payments VALUES ('e1'), ('e1')
  - publisher: { produce: e1 }
  - M: join
  - A: { effect: mail }
end:
  tables:
    shop.numbers: []
    shop.letters: [[a], [b], [c], [d], [e], [f], [g], [h], [i], [j], [k], [l], [z], [y], [x], [w], [v], [u], [t], [s], [r], [q], [p], [o], [n]]
    copy.payments: [[e1]]
  offsets: { billing: { orders: { 0: 1 } } }
  lag: { billing: { orders: { 1: 2 } } }
  log: { orders: { 0: [e1, e1], 1: [] } }
  assignment: { readers: { M: [0] } }
  lsn: { copy: 0/1 }
  ledger: []
  violates: []
