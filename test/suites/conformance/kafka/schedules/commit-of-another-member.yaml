id: commit-of-another-member
title: A member commits the partition of another one
teaches: The broker takes it.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 1, value: { event_id: e1 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true }
  C2: { group: g, subscribe: true }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - C2: join
  - advance: 6s
  - C1: fetch
  - C2: fetch
  - C2: { commit-offset: { partition: 1, offset: 1 } }
  - C1: { commit-offset: { partition: 1, offset: 0 } }
