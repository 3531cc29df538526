id: transaction-timeout
title: A transaction stays open for too long
teaches: The coordinator aborts it, and the producer learns of it from its next request.
broker: { transaction.abort.timed.out.transaction.cleanup.interval.ms: 1s }
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
  e5: { topic: t, value: { event_id: e5 } }
  e6: { topic: t, value: { event_id: e6 } }
  e7: { topic: t, value: { event_id: e7 } }
  e8: { topic: t, value: { event_id: e8 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  A: { producer: { transactional.id: a, transaction.timeout.ms: 5s } }
  B: { producer: { transactional.id: b, transaction.timeout.ms: 5s } }
  C: { producer: { transactional.id: c, transaction.timeout.ms: 5s } }
  D: { group: g, producer: { transactional.id: d, transaction.timeout.ms: 5s } }
  E: { producer: { transactional.id: e, transaction.timeout.ms: 5s } }
steps:
  - A: init-transactions
  - A: begin-transaction
  - A: { produce: e1 }
  - advance: 8s
  - A: { produce: e2 }
  - A: commit-transaction
  - A: abort-transaction
  - A: begin-transaction
  - A: { produce: e3 }
  - A: commit-transaction
  - B: init-transactions
  - B: begin-transaction
  - B: { produce: e4 }
  - advance: 8s
  - B: commit-transaction
  - B: abort-transaction
  - B: begin-transaction
  - C: init-transactions
  - C: begin-transaction
  - C: { produce: e5 }
  - advance: 8s
  - C: abort-transaction
  - C: begin-transaction
  - C: { produce: e6 }
  - C: commit-transaction
  - D: init-transactions
  - D: begin-transaction
  - D: { produce: e7 }
  - advance: 8s
  - D: { send-offsets: { partition: 0, offset: 1 } }
  - D: abort-transaction
  - E: init-transactions
  - E: begin-transaction
  - advance: 8s
  - E: { produce: e8 }
  - E: commit-transaction
