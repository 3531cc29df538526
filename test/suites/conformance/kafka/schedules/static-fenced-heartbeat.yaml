id: static-fenced-heartbeat
title: A fenced member learns it from its heartbeat
teaches: Its commit fails on its own side, and its next poll throws.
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
  - C1: fetch
  - C2: join
  - advance: 4s
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - C1: fetch
  - C1: fetch
