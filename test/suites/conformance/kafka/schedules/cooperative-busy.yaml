id: cooperative-busy
title: A cooperative member takes records in the middle of a rebalance
teaches: The rebalance cannot end before its next poll.
topics: { t: { partitions: 3 } }
events:
  e1: { topic: t, partition: 1, value: { event_id: e1 } }
  e2: { topic: t, partition: 2, value: { event_id: e2 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  C1: { group: g, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
  C2: { group: g, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
  C3: { group: g, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
steps:
  - C1: join
  - C2: join
  - advance: 7s
  - publisher: { produce: e1 }
  - C2: fetch
  - C3: join
  - advance: 4s
  - publisher: { produce: e2 }
  - C1: fetch
  - C2: fetch
  - advance: 9s
  - C3: fetch
  - C1: fetch
  - advance: 9s
  - C3: fetch
