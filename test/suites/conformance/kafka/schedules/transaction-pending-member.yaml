id: transaction-pending-member
title: A member takes over from one that has crashed in a transaction
teaches: It waits until the transaction is aborted, and then starts at the old offset.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  P: { group: g, producer: { transactional.id: p } }
  Q: { producer: { transactional.id: p } }
  A: { group: g, subscribe: true }
steps:
  - publisher: { produce: e1 }
  - P: init-transactions
  - P: begin-transaction
  - P: { send-offsets: { partition: 0, offset: 1 } }
  - crash: P
  - A: join
  - advance: 4s
  - A: fetch
  - Q: init-transactions
  - A: fetch
