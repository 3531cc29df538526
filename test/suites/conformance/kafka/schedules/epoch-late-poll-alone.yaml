id: epoch-late-poll-alone
title: The only member polls too late
teaches: The group is empty, so it accepts a commit without an epoch.
broker:
  group.consumer.heartbeat.interval.ms: 1s
  group.consumer.session.timeout.ms: 8s
  offsets.retention.check.interval.ms: 1s
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { group.protocol: consumer, max.poll.interval.ms: 6s } }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - advance: 2s
  - C1: fetch
  - advance: 8s
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - C1: fetch
  - advance: 2s
