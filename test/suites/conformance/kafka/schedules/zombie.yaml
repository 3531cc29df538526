id: zombie
title: A member stands still until its session is over
teaches: Its commit fails, and the record is read twice.
broker: { offsets.retention.check.interval.ms: 1s, group.min.session.timeout.ms: 1s }

topics: { t: { partitions: 1 } }
events: { e1: { topic: t, value: { event_id: e1 } } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { session.timeout.ms: 5s } }
  C2: { group: g, subscribe: true }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - advance: 3s
  - C1: fetch
  - freeze: C1
  - advance: 7s
  - C2: join
  - advance: 4s
  - C2: fetch
  - thaw: C1
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - C2: { commit-offset: { partition: 0, offset: 1 } }
