id: batch-during-rebalance
title: A group rebalances while a member works on a batch
teaches: The member commits nothing until its next poll.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { enable.auto.commit: true, max.poll.records: 2 } }
  C2: { group: g, subscribe: true }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e3 }
  - C1: join
  - advance: 3s
  - C1: fetch
  - C2: join
  - advance: 10s
