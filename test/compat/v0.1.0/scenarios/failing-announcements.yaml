id: failing-announcements
title: Invariants come out otherwise than announced
teaches: What is announced as violated has to be violated, and nothing else may be.

databases:
  stock: { schema: CREATE TABLE inbox (event_id text), roles: { marker: inbox } }
  shop:
    schema: |
      CREATE TABLE inbox (event_id text);
      CREATE TABLE payments (event_id text);
    roles: { marker: inbox, effect: payments }
actors:
  A: { database: shop }
  S: { database: stock }
invariants:
  - one-row-per-event
  - marker-with-row
  - effect-once
  - name: no-refunds
    database: shop
    sql: SELECT event_id FROM payments WHERE event_id = 'refund'
    message: { en: A refund was paid., ru: Выплачен возврат. }
  - name: few-payments
    database: shop
    sql: SELECT count(*) AS payments FROM payments HAVING count(*) > 3
    message: { en: Too many payments., ru: Слишком много платежей. }

steps:
  - A: INSERT INTO payments SELECT 'e' || n FROM generate_series(10, 21) AS n, generate_series(1, 2)
  - A: INSERT INTO inbox VALUES ('e30')
  - S: INSERT INTO inbox VALUES ('e31')
  - A: { effect: { name: mail, event: e10 } }
end:
  violates: [effect-once, no-refunds]
