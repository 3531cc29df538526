id: epoch-join
title: A second member joins
teaches: The partition that stays keeps its position, and the one that moves starts at its committed offset.
broker: { group.consumer.heartbeat.interval.ms: 1s, group.consumer.session.timeout.ms: 8s }
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
  e2: { topic: t, partition: 1, value: { event_id: e2 } }
  e3: { topic: t, partition: 0, value: { event_id: e3 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { group.protocol: consumer } }
  C2: { group: g, subscribe: true, consumer: { group.protocol: consumer } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - C1: join
  - advance: 2s
  - C1: fetch
  - C2: join
  - C1: fetch
  - advance: 4s
  - publisher: { produce: e3 }
  - C1: fetch
  - C2: fetch
