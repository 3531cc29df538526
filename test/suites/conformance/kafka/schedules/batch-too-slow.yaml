id: batch-too-slow
title: Each record of a batch is fast enough, but the batch is not
teaches: A commit is no poll, so the client leaves the group.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { max.poll.records: 3, max.poll.interval.ms: 14s } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e3 }
  - C1: join
  - advance: 3s
  - C1: fetch
  - advance: 5s
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - advance: 5s
  - C1: { commit-offset: { partition: 0, offset: 2 } }
  - advance: 5s
  - C1: { commit-offset: { partition: 0, offset: 3 } }
