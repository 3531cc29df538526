id: cooperative-rebalance
title: Members come and go with the cooperative assignor
teaches: A member gives up only what moves, and a second rebalance hands that over.
topics: { a: { partitions: 3 }, b: { partitions: 3 } }
groups:
  g: { topics: [a, b], reset: earliest }
actors:
  C1: { group: g, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
  C2: { group: g, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
  C3: { group: g, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
steps:
  - C1: join
  - advance: 4s
  - C2: join
  - advance: 9s
  - C3: join
  - advance: 9s
  - C1: leave
  - advance: 5s
