id: blocked-partition
title: A record cannot be handled
teaches: Its partition waits for it, until the group commits the offset behind it.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
groups: { g: { topic: t, reset: earliest } }
actors: { C1: { group: g, consumer: { max.poll.records: 1 } } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - C1: fetch
  - restart: C1
  - C1: fetch
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - restart: C1
  - C1: fetch
