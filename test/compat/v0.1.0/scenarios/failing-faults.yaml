id: failing-faults
title: Faults that never happen
teaches: A run says nothing about a fault that no operation has met.

databases:
  shop: { schema: "CREATE TABLE orders (id int PRIMARY KEY)" }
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
processes:
  history: { program: history, group: history, database: history }
actors:
  A: { database: shop }

steps:
  - publisher: { produce: e1 }
  - run: history
    fault: { rollback: lost-reply, commit: { kind: lost-reply, occurrence: 2 } }
    expect: { outcome: applied }
  - run: history
    fault:
      begin: { error: 53300 }
      tryInbox: crash-before
      saveHistory: crash-after
      commit: { delay: 5s }
      commit-offset: { late-reply: 5s }
      fetch: { kind: lost-request, occurrence: 2 }
