id: member-leaves
title: A member leaves its group
teaches: The others get its partitions, and continue from the committed offset.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 1, value: { event_id: e1 } }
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
  - C2: { commit-offset: { partition: 1, offset: 1 } }
  - C2: leave
  - advance: 4s
  - C1: fetch
