id: transaction-fenced-between
title: A producer is fenced between two transactions
teaches: It can begin, but not write.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
actors:
  A: { producer: { transactional.id: a } }
  A2: { producer: { transactional.id: a } }
steps:
  - A: init-transactions
  - A: begin-transaction
  - A: { produce: e1 }
  - A: commit-transaction
  - A2: init-transactions
  - A: begin-transaction
  - A: { produce: e2 }
  - A: commit-transaction
  - A: abort-transaction
  - A2: begin-transaction
  - A2: { produce: e3 }
  - A2: commit-transaction
