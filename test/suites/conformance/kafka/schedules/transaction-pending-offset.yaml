id: transaction-pending-offset
title: A consumer starts while an offset is in an open transaction
teaches: It gets no position, for any of its new partitions, until the transaction ends.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
  e2: { topic: t, partition: 0, value: { event_id: e2 } }
  e3: { topic: t, partition: 1, value: { event_id: e3 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  P: { group: g, producer: { transactional.id: p } }
  A: { group: g }
  B: { group: g, partitions: [1] }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e3 }
  - P: init-transactions
  - P: begin-transaction
  - P: { send-offsets: { partition: 0, offset: 1 } }
  - B: fetch
  - A: fetch
  - P: commit-transaction
  - B: { commit-offset: { partition: 1, offset: 1 } }
  - restart: A
  - A: fetch
