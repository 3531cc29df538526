id: assignor-sticky
title: Members come and go with the sticky assignor
teaches: All give everything up, and get back as much of it as an even share allows.
topics: { a: { partitions: 3 }, b: { partitions: 3 } }
groups:
  g: { topics: [a, b], reset: earliest }
actors:
  C1: { group: g, subscribe: true, consumer: { partition.assignment.strategy: sticky } }
  C2: { group: g, subscribe: true, consumer: { partition.assignment.strategy: sticky } }
  C3: { group: g, subscribe: true, consumer: { partition.assignment.strategy: sticky } }
steps:
  - C1: join
  - advance: 4s
  - C2: join
  - advance: 5s
  - C3: join
  - advance: 5s
  - C1: leave
  - advance: 5s
