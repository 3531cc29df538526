id: poll-too-late
title: A member polls too late
teaches: Its client leaves the group, so its commit fails until it has polled again.
broker: { offsets.retention.check.interval.ms: 1s }
topics: { t: { partitions: 1 } }
events: { e1: { topic: t, value: { event_id: e1 } } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { max.poll.interval.ms: 8s } }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - advance: 3s
  - C1: fetch
  - advance: 10s
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - C1: fetch
  - advance: 4s
  - C1: fetch
  - C1: { commit-offset: { partition: 0, offset: 1 } }
