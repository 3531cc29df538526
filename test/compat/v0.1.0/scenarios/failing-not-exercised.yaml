id: failing-not-exercised
title: What the invariants are about never happens
teaches: An invariant that nothing exercised says nothing, and the report says what was missing.

databases:
  shop: { schema: "CREATE TABLE orders (id int)" }
  history: { schema: history }
topics:
  tickets: { partitions: 1 }
groups:
  history: { topic: tickets, reset: earliest }
processes:
  history: { program: history, group: history, database: history }
actors:
  A: { database: shop }
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - no-phantom-event
  - effect-once
  - key-order
  - read-your-writes
  - monotonic-reads
  - contiguous-checkpoint
  - honest-outcome
  - repository-contract
  - drained
  - name: an-invariant-of-the-scenario-itself
    database: shop
    sql: SELECT id FROM orders
    message: There is an order.

steps:
  - A: SELECT 1
    expect: { count: 1 }
