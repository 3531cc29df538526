id: transaction-empty
title: A transaction has no records
teaches: Its end sends nothing, so it succeeds even for a fenced producer.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
actors:
  P: { producer: { transactional.id: p } }
  Q: { producer: { transactional.id: p } }
steps:
  - P: init-transactions
  - P: begin-transaction
  - P: commit-transaction
  - P: begin-transaction
  - P: abort-transaction
  - Q: init-transactions
  - P: begin-transaction
  - P: commit-transaction
  - P: begin-transaction
  - P: { produce: e1 }
  - P: abort-transaction
