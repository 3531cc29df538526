id: auto-commit-crash
title: A consumer that commits by itself crashes
teaches: What it read since the last commit is read again.
broker: { offsets.retention.check.interval.ms: 1s, group.min.session.timeout.ms: 1s }
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { enable.auto.commit: true, session.timeout.ms: 4s } }
  C2: { group: g, subscribe: true }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - C1: join
  - advance: 3s
  - C1: fetch
  - crash: C1
  - advance: 6s
  - C2: join
  - advance: 4s
  - C2: fetch
