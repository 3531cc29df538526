id: static-commit-of-old-generation
title: A static member stands still while its group rebalances without it
teaches: It is still a member, but of an older generation, so its commit fails.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 1, value: { event_id: e1 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { group.instance.id: a, max.poll.interval.ms: 8s } }
  C2: { group: g, subscribe: true, consumer: { group.instance.id: b, max.poll.interval.ms: 8s } }
  C3: { group: g, subscribe: true, consumer: { max.poll.interval.ms: 8s } }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - C2: join
  - advance: 6s
  - C2: fetch
  - freeze: C2
  - C3: join
  - advance: 11s
  - thaw: C2
  - C2: { commit-offset: { partition: 1, offset: 1 } }
  - C2: fetch
