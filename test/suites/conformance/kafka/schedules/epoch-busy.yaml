id: epoch-busy
title: The owner of a moving partition is busy
teaches: It can still commit, and the new member waits for its next poll.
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
  - publisher: { produce: e1 }
  - C1: join
  - advance: 2s
  - C1: fetch
  - C2: join
  - advance: 4s
  - C2: fetch
  - C1: { commit-offset: { partition: 1, offset: 1 } }
  - publisher: { produce: e2 }
  - C1: fetch
  - advance: 3s
  - C2: fetch
