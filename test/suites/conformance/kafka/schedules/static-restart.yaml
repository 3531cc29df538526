id: static-restart
title: A static member restarts within its session
teaches: It gets its partition back, and nobody else notices.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
  e2: { topic: t, partition: 1, value: { event_id: e2 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { group.instance.id: a } }
  C2: { group: g, subscribe: true, consumer: { group.instance.id: b } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - C1: join
  - C2: join
  - advance: 6s
  - C1: fetch
  - C2: fetch
  - C2: { commit-offset: { partition: 1, offset: 1 } }
  - restart: C2
  - C2: join
  - advance: 4s
  - C2: fetch
