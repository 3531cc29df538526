id: first-rebalance-waits
title: Two members join a new group within its initial delay
teaches: They share the partitions at once.
topics: { t: { partitions: 2 } }
groups: { g: { topic: t } }
actors:
  C1: { group: g, subscribe: true }
  C2: { group: g, subscribe: true }
steps:
  - C1: join
  - C2: join
  - advance: 7s
