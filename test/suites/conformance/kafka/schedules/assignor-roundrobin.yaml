id: assignor-roundrobin
title: Members come and go with the round robin assignor
teaches: It deals out the partitions of all topics in turn.
topics: { a: { partitions: 3 }, b: { partitions: 3 } }
groups:
  g: { topics: [a, b], reset: earliest }
actors:
  C1: { group: g, subscribe: true, consumer: { partition.assignment.strategy: roundrobin } }
  C2: { group: g, subscribe: true, consumer: { partition.assignment.strategy: roundrobin } }
  C3: { group: g, subscribe: true, consumer: { partition.assignment.strategy: roundrobin } }
steps:
  - C1: join
  - advance: 4s
  - C2: join
  - advance: 5s
  - C3: join
  - advance: 5s
  - C1: leave
  - advance: 5s
