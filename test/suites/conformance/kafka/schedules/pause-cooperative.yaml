id: pause-cooperative
title: A cooperative rebalance meets paused partitions
teaches: One that the member keeps stays paused. One that moves does not, even when it comes back.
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
  - publisher: { produce: e2 }
  - C1: join
  - advance: 4s
  - C1: pause
  - C1: fetch
  - C2: join
  - advance: 9s
  - C1: fetch
  - C2: fetch
  - C2: leave
  - advance: 5s
  - C1: fetch
  - C1: resume
  - C1: fetch
