id: commit-after-rebalance
title: A member stands still while its group rebalances without it
teaches: The broker knows it no more, and its commit fails.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 1, value: { event_id: e1 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { max.poll.interval.ms: 8s } }
  C2: { group: g, subscribe: true, consumer: { max.poll.interval.ms: 8s } }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - advance: 3s
  - C1: fetch
  - freeze: C1
  - C2: join
  - advance: 11s
  - C2: fetch
  - thaw: C1
  - C1: { commit-offset: { partition: 1, offset: 1 } }
  - C1: fetch
