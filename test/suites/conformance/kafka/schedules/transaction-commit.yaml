id: transaction-commit
title: A transaction commits
teaches: Its records become readable only then, and a marker takes an offset in each partition.
topics: { t: { partitions: 1 }, out: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: out, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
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
  - P: { produce: e2 }
  - R: fetch
  - U: fetch
  - P: commit-transaction
  - R: fetch
  - P: begin-transaction
  - P: { produce: e3 }
  - P: commit-transaction
  - R: fetch
