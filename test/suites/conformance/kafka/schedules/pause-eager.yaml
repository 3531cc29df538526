id: pause-eager
title: An eager rebalance meets a paused partition
teaches: The member gets it back without the pause.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  C1: { group: g, subscribe: true }
  C2: { group: g, subscribe: true }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - advance: 4s
  - C1: pause
  - C1: fetch
  - C2: join
  - advance: 5s
  - C1: fetch
