id: transaction-close
title: A producer is closed in a transaction
teaches: It aborts the transaction.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
groups:
  r: { topic: t, reset: earliest }
actors:
  P: { producer: { transactional.id: p } }
  R: { group: r, consumer: { isolation.level: read_committed } }
steps:
  - P: init-transactions
  - P: begin-transaction
  - P: { produce: e1 }
  - restart: P
  - publisher: { produce: e2 }
  - R: fetch
