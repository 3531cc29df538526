id: epoch-crash
title: A member crashes
teaches: Its partition waits for the session timeout, while the other partition is read.
broker: { group.consumer.heartbeat.interval.ms: 1s, group.consumer.session.timeout.ms: 8s }
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
  e2: { topic: t, partition: 1, value: { event_id: e2 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { group.protocol: consumer } }
  C2: { group: g, subscribe: true, consumer: { group.protocol: consumer } }
steps:
  - C1: join
  - advance: 2s
  - C2: join
  - advance: 4s
  - crash: C2
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - C1: fetch
  - C1: fetch
  - advance: 10s
  - C1: fetch
