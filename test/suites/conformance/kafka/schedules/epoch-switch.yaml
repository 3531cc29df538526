id: epoch-switch
title: An empty group changes its protocol
teaches: It keeps its offsets.
broker: { group.consumer.heartbeat.interval.ms: 1s, group.consumer.session.timeout.ms: 8s }
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
  e2: { topic: t, partition: 0, value: { event_id: e2 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { group.protocol: consumer } }
  C2: { group: g, subscribe: true }
steps:
  - publisher: { produce: e1 }
  - C2: join
  - advance: 4s
  - C2: fetch
  - C2: { commit-offset: { partition: 0, offset: 1 } }
  - C2: leave
  - publisher: { produce: e2 }
  - C1: join
  - advance: 2s
  - C1: fetch
