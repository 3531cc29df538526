id: epoch-leave
title: A member leaves
teaches: The other one gets its partition at its next heartbeat.
broker: { group.consumer.heartbeat.interval.ms: 1s, group.consumer.session.timeout.ms: 8s }
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 1, value: { event_id: e1 } }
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
  - publisher: { produce: e1 }
  - C2: fetch
  - C2: { commit-offset: { partition: 1, offset: 1 } }
  - C2: leave
  - publisher: { produce: e2 }
  - advance: 3s
  - C1: fetch
