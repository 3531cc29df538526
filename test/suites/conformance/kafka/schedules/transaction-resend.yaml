id: transaction-resend
title: The application sends a record again in a new transaction
teaches: Both copies are committed.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
groups:
  r: { topic: t, reset: earliest }
actors:
  P: { producer: { transactional.id: p } }
  R: { group: r, consumer: { isolation.level: read_committed } }
steps:
  - P: init-transactions
  - P: begin-transaction
  - P: { produce: e1 }
  - P: commit-transaction
  - crash: P
  - restart: P
  - P: init-transactions
  - P: begin-transaction
  - P: { produce: e1 }
  - P: commit-transaction
  - R: fetch
