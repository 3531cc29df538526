id: cooperative-crash
title: A cooperative member crashes
teaches: The other member keeps its partition and gets the free one in a single rebalance.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 1, value: { event_id: e1 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  C1: { group: g, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
  C2:
    {
      group: g,
      subscribe: true,
      consumer: { partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 8s },
    }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - C2: join
  - advance: 7s
  - C2: fetch
  - crash: C2
  - advance: 14s
  - C1: fetch
