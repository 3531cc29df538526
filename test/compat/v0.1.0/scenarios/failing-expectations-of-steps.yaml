id: failing-expectations-of-steps
title: No step comes to what it expects
teaches: A step can expect many things; here each of them is something else than what is found.

databases:
  shop: { schema: "CREATE TABLE orders (id int PRIMARY KEY, note text)" }
  copy: { replica-of: shop, lag: manual }
  history: { schema: history }
topics:
  tickets: { partitions: 1 }
events:
  e1:
    topic: tickets
    key: ticket-42
    value: { event_id: e1, ticket_id: ticket-42, from_status: open, to_status: resolved, changed_at: "2026-10-03T08:00:00Z" }
groups:
  history: { topic: tickets, reset: earliest, committed: { 0: 0 } }
  readers: { topic: tickets, reset: earliest }
processes:
  history: { program: history, group: history, database: history }
actors:
  A: { database: shop }
  B: { database: shop }
  M: { group: readers, subscribe: true }
invariants: [one-row-per-event]

steps:
  - A: INSERT INTO orders VALUES (1, 'first'), (2, NULL)
    expect: { count: 3, tag: INSERT 0 3 }
  - A: SELECT id, note FROM orders ORDER BY id
    expect: { rows: [[1, a note that is longer than what the end of a report repeats of it]] }
  - A: SELECT 1 AS one
    expect: { rows: [[2]] }
  - A: INSERT INTO orders VALUES (1, 'again')
    expect: { error: "23503", constraint: orders_id_fkey }
  - A: INSERT INTO orders VALUES (1, 'again')
  - A: SELECT 'a text that is so long that the place of the error lies far to the right of it' AS text, nope FROM orders
  - A: INSERT INTO orders VALUES (3, 'third')
    fault: lost-reply
    expect: { client: ok, server: nothing }
  - publisher: { produce: e1 }
    expect: { records: [{ event: e1, offset: 7 }] }
  - run: history
    expect: { outcome: unknown }
  - A: BEGIN
    expect: { resumed: [B] }
  - A: UPDATE orders SET note = 'A' WHERE id = 1
    expect: { blocked: B }
  - B: UPDATE orders SET note = 'B' WHERE id = 1
    expect: { blocked: false }
  - A: COMMIT
    expect: { resumed: { B: 2 } }
  - M: join
  - advance: 3s
    expect: { assignment: { readers: { M: [] } } }
  - A: { effect: { name: mail, event: e1 } }
    expect: { ledger: [[charge, e1]] }
  - check:
      tables: { shop.orders: [], history.history_events: [{ event_id: e2 }] }
      offsets: { history: { tickets: { 0: 3 } }, readers: { tickets: { 0: 0 } } }
      lag: { history: { tickets: { 0: 3 } } }
      log: { tickets: { 0: [] } }
      lsn: { shop: 0/1, copy: 0/7 }
      violates: [one-row-per-event]
end:
  violates: []
