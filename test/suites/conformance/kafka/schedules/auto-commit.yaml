id: auto-commit
title: The consumer commits by itself
teaches: It commits within a poll what earlier polls have returned.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, consumer: { enable.auto.commit: true, auto.commit.interval.ms: 3s, max.poll.records: 1 } }
  C2: { group: g }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e3 }
  - C1: fetch
  - advance: 5s
  - C1: fetch
  - C2: fetch
