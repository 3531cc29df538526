id: transaction-wrong-calls
title: Calls come in the wrong order
teaches: The client refuses them, and the producer stays usable.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  P: { group: g, producer: { transactional.id: p } }
  Q: { producer: { transactional.id: q } }
  L: { producer: { transactional.id: l, transaction.timeout.ms: 1h } }
steps:
  - P: begin-transaction
  - P: commit-transaction
  - P: abort-transaction
  - P: init-transactions
  - P: init-transactions
  - P: commit-transaction
  - P: abort-transaction
  - P: { send-offsets: { partition: 0, offset: 1 } }
  - P: begin-transaction
  - P: begin-transaction
  - P: init-transactions
  - P: { produce: e1 }
  - P: commit-transaction
  - Q: { produce: e2 }
  - L: init-transactions
  - L: init-transactions
