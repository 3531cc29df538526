id: epoch-zombie
title: A member stands still until its session is over
teaches: Its commit fails, and it rejoins without its partition.
broker:
  group.consumer.heartbeat.interval.ms: 1s
  group.consumer.session.timeout.ms: 8s
  offsets.retention.check.interval.ms: 1s
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { group.protocol: consumer } }
  C2: { group: g, subscribe: true, consumer: { group.protocol: consumer } }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - advance: 2s
  - C1: fetch
  - freeze: C1
  - advance: 10s
  - C2: join
  - advance: 3s
  - C2: fetch
  - thaw: C1
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - C2: { commit-offset: { partition: 0, offset: 1 } }
  - C1: fetch
  - advance: 3s
