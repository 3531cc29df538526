id: assignor-votes
title: Members prefer different assignors
teaches: The one with the most first choices wins.
topics: { t: { partitions: 6 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  C1: { group: g, subscribe: true, consumer: { partition.assignment.strategy: "range, roundrobin" } }
  C2: { group: g, subscribe: true, consumer: { partition.assignment.strategy: "roundrobin, range" } }
  C3: { group: g, subscribe: true, consumer: { partition.assignment.strategy: "roundrobin, range" } }
steps:
  - C1: join
  - C2: join
  - C3: join
  - advance: 10s
