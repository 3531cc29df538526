id: failing-steps-not-taken
title: Steps that cannot be taken
teaches: A run says nothing where a step could not be taken, and says why.

databases:
  shop: { schema: "CREATE TABLE orders (id int PRIMARY KEY, status text)" }
  far: { replica-of: shop, lag: manual }
  history: { schema: history }
topics:
  tickets: { partitions: 1 }
events:
  e1:
    topic: tickets
    key: ticket-42
    value: { event_id: e1, ticket_id: ticket-42, from_status: open, to_status: resolved, changed_at: "2026-10-03T08:00:00Z" }
groups:
  history: { topic: tickets, reset: earliest }
  readers: { topic: tickets, reset: earliest }
processes:
  history: { program: history, group: history, database: history }
actors:
  A: { database: shop }
  B: { database: shop }
  M: { group: readers, subscribe: true }
  R: { group: readers }
invariants:
  - name: no-orders
    database: shop
    sql: SELECT id FROM orders WHERE id < 0
    message: An order has a negative number.

steps:
  - crash: history
  - run: history
  - restart: history
  - freeze: history
  - run: history
  - thaw: history
  - thaw: history
  - run: { process: history, until: commit }
  - kill-session: B
  - replay: { replica: far, commits: 3 }
  - A: SELECT id, status FROM orders WHERE id = 1
    as: none
  - A: SELECT * FROM (VALUES (1, 'a'), (2, 'b')) AS orders (id, status)
    as: two
  - A: SELECT 1 AS id, 'a' AS status
    as: one
  - A: SELECT ${none.first.id}::int
  - A: SELECT ${two}::int
  - A: SELECT ${one.first.nope}::int
  - A: SELECT ${two.7.id}::int
  - publisher: { produce: e1 }
  - publisher: { produce: e1 }
  - R: fetch
    as: record
  - R: { fetch: 5 }
    as: records
  - R: { seek: { offset: "${record.first.nope}" } }
  - R: { seek: { offset: "${records.last.nope}" } }
  - R: { commit-offset: 1 }
  - A: INSERT INTO orders VALUES (1, 'open')
    fault: { late-reply: 1m }
  - A: INSERT INTO orders VALUES (2, 'open')
  - advance: 1m
  - A: SELECT id AS number, status FROM orders
    reads: { item: order-1, key: id, value: status }
  - A: BEGIN
  - A: UPDATE orders SET status = 'paid' WHERE id = 1
    writes: { item: order-1, value: paid }
