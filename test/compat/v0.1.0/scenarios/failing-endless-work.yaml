id: failing-endless-work
title: A process comes back to the same record for ever
teaches: Work that never ends is stopped, and the run says nothing.

databases:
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
processes:
  history:
    { program: history, variant: split-history-first, on-unknown: seek-back, group: history, database: history }
invariants: [one-row-per-event]

steps:
  - publisher: { produce: e1 }
  - run: { process: history, until: idle }
