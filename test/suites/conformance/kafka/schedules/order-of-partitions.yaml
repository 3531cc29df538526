id: order-of-partitions
title: Records of two partitions
teaches: Each partition has its own offsets, and groups do not disturb each other.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
  e2: { topic: t, partition: 1, value: { event_id: e2 } }
  e3: { topic: t, partition: 0, value: { event_id: e3 } }
  e4: { topic: t, partition: 1, value: { event_id: e4 } }
groups: { g: { topic: t, reset: earliest }, h: { topic: t, reset: earliest } }
actors:
  C1: { group: g, partitions: [0] }
  C2: { group: g, partitions: [1] }
  C3: { group: h, partitions: [1] }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e3 }
  - publisher: { produce: e4 }
  - C1: fetch
  - C2: fetch
  - C2: { commit-offset: { partition: 1, offset: 2 } }
  - C3: fetch
  - C3: fetch
