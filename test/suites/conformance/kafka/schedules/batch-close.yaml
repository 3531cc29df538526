id: batch-close
title: A consumer with auto-commit closes in the middle of a batch
teaches: It commits the whole batch.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, consumer: { enable.auto.commit: true, max.poll.records: 3 } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e3 }
  - publisher: { produce: e4 }
  - C1: fetch
  - restart: C1
  - C1: fetch
