id: rebalance-asked
title: An application asks for a rebalance
teaches: All members join anew, and continue from the committed offsets.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
  e2: { topic: t, partition: 1, value: { event_id: e2 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true }
  C2: { group: g, subscribe: true }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - C1: join
  - C2: join
  - advance: 6s
  - C1: fetch
  - C2: fetch
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - rebalance: g
  - C1: fetch
  - C2: fetch
  - advance: 4s
  - C1: fetch
  - C2: fetch
