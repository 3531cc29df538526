id: static-members
title: Two living clients with one group.instance.id
teaches: Each learns once that it is fenced, and joins again at its next poll, which fences the other.
topics: { t: { partitions: 1 } }
events: { e1: { topic: t, value: { event_id: e1 } } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { group.instance.id: x } }
  C2: { group: g, subscribe: true, consumer: { group.instance.id: x } }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - advance: 3s
  - C2: join
  - advance: 4s
  - C1: fetch
  - C1: fetch
  - advance: 4s
  - C2: fetch
  - C2: fetch
