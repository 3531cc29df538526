id: inline-autocommit-race
title: Two autocommit statements race
databases:
  billing:
    schema: CREATE TABLE payments (event_id text, amount integer)
    roles: { effect: payments }
topics:
  orders: { partitions: 1 }
events:
  order-1: { topic: orders, value: { event_id: order-1, amount: 500 } }
groups:
  first: { topic: orders, reset: earliest }
  second: { topic: orders, reset: earliest }
processes:
  first:
    program: handler
    database: billing
    group: first
    code: |
      INSERT INTO payments SELECT :event_id, :amount WHERE NOT EXISTS (SELECT FROM payments WHERE event_id = :event_id)
      commit offset
  second:
    program: handler
    database: billing
    group: second
    code: |
      INSERT INTO payments SELECT :event_id, :amount WHERE NOT EXISTS (SELECT FROM payments WHERE event_id = :event_id)
      commit offset
invariants: [one-row-per-event]
steps:
  - shop: { produce: order-1 }
  - run: { process: first, until: implicit-commit }
  - run: second
  - run: first
end: { violates: [one-row-per-event] }
