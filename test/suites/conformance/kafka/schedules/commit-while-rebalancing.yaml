id: commit-while-rebalancing
title: Commits while a group waits for a member
teaches: The member that has not joined anew may commit, and the one that joins may not.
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
  - advance: 3s
  - C1: fetch
  - C2: join
  - advance: 4s
  - C2: { commit-offset: { partition: 1, offset: 1 } }
  - C1: { commit-offset: { partition: 1, offset: 1 } }
