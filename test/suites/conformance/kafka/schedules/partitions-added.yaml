id: partitions-added
title: A topic gets more partitions
teaches: Its group rebalances when the leader has looked again, and reads what was written there before.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
groups: { g: { topic: t, reset: earliest } }
actors: { C1: { group: g, subscribe: true, consumer: { metadata.max.age.ms: 3s } } }
steps:
  - C1: join
  - advance: 4s
  - C1: fetch
  - add-partitions: { topic: t, partitions: 2 }
  - publisher: { produce: { event: e1, partition: 1 } }
  - advance: 5s
  - C1: fetch
