id: transaction-abort
title: A transaction aborts
teaches: Its records stay in the log, and only read_committed skips them.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
  e5: { topic: t, value: { event_id: e5 } }
groups:
  r: { topic: t, reset: earliest }
  u: { topic: t, reset: earliest }
actors:
  P: { producer: { transactional.id: p } }
  R: { group: r, consumer: { isolation.level: read_committed } }
  U: { group: u }
steps:
  - P: init-transactions
  - P: begin-transaction
  - P: { produce: e1 }
  - publisher: { produce: e2 }
  - P: { produce: e3 }
  - P: abort-transaction
  - P: begin-transaction
  - P: { produce: e4 }
  - P: commit-transaction
  - P: begin-transaction
  - P: { produce: e5 }
  - P: abort-transaction
  - R: fetch
  - U: fetch
  - R: { seek: { partition: 0, offset: 2 } }
  - R: fetch
