id: members-share
title: A second member makes the group rebalance
teaches: Every member gives all its partitions up before it joins anew, and each partition has one owner.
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
  - C1: join
  - advance: 3s
  - C1: fetch
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - C1: fetch
  - C2: join
  - advance: 4s
  - publisher: { produce: e2 }
  - C1: fetch
  - C2: fetch
