id: assignor-lists
title: Members offer different assignors
teaches: The group takes one that all offer. A member with an eager one in its list gives everything up.
topics: { t: { partitions: 4 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  C1: { group: g, subscribe: true }
  C2: { group: g, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
  C3: { group: g, subscribe: true, consumer: { partition.assignment.strategy: roundrobin } }
steps:
  - C1: join
  - advance: 4s
  - C2: join
  - advance: 5s
  - C3: join
