id: idle-member
title: A group has more members than partitions
teaches: One member has no partition and reads nothing.
topics: { t: { partitions: 1 } }
events: { e1: { topic: t, value: { event_id: e1 } } }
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
