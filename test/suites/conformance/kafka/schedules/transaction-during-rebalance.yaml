id: transaction-during-rebalance
title: A member sends offsets while its group rebalances
teaches: They are accepted, also from a member that has joined again and waits.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  C1: { group: g, subscribe: true, producer: { transactional.id: c1 } }
  C2: { group: g, subscribe: true, producer: { transactional.id: c2 } }
  C3: { group: g, subscribe: true }
steps:
  - publisher: { produce: e1 }
  - C1: init-transactions
  - C2: init-transactions
  - C1: join
  - C2: join
  - advance: 7s
  - C1: fetch
  - C2: fetch
  - C3: join
  - advance: 4s
  - C1: begin-transaction
  - C1: { send-offsets: { partition: 0, offset: 1 } }
  - C1: commit-transaction
  - C2: begin-transaction
  - C2: { send-offsets: { partition: 1, offset: 0 } }
  - C2: commit-transaction
  - C1: fetch
  - advance: 2s
