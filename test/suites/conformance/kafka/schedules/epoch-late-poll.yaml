id: epoch-late-poll
title: A member polls too late
teaches: It has left the group, so its commit fails.
broker: { group.consumer.heartbeat.interval.ms: 1s, group.consumer.session.timeout.ms: 8s }
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { group.protocol: consumer, max.poll.interval.ms: 6s } }
  C2: { group: g, subscribe: true, consumer: { group.protocol: consumer } }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - advance: 2s
  - C1: fetch
  - C2: join
  - advance: 9s
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - C2: fetch
  - C1: fetch
  - advance: 3s
