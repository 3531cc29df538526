id: auto-commit-on-close
title: A consumer that commits by itself closes
teaches: It commits the positions that its polls have reached.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { enable.auto.commit: true, max.poll.records: 1 } }
  C2: { group: g, subscribe: true }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - C1: join
  - advance: 3s
  - C1: fetch
  - C1: leave
  - C2: join
  - advance: 3s
  - C2: fetch
