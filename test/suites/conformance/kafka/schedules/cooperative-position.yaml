id: cooperative-position
title: A cooperative member has not committed when a rebalance comes
teaches: It goes on in the partition that it keeps. The other one is read again by its new owner.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
  e2: { topic: t, partition: 1, value: { event_id: e2 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  C1: { group: g, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
  C2: { group: g, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - advance: 4s
  - C1: fetch
  - publisher: { produce: e2 }
  - C1: fetch
  - C1: fetch
  - C2: join
  - advance: 9s
  - C1: fetch
  - C2: fetch
  - C1: { commit-offset: { partition: 1, offset: 1 } }
