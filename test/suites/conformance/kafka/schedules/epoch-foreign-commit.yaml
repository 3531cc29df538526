id: epoch-foreign-commit
title: A member commits for a partition that has moved
teaches: Its epoch is the current one, so the broker accepts the commit.
broker: { group.consumer.heartbeat.interval.ms: 1s, group.consumer.session.timeout.ms: 8s }
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 1, value: { event_id: e1 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { group.protocol: consumer } }
  C2: { group: g, subscribe: true, consumer: { group.protocol: consumer } }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - advance: 2s
  - C1: fetch
  - C1: fetch
  - C2: join
  - advance: 4s
  - C1: { commit-offset: { partition: 1, offset: 1 } }
