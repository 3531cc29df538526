id: commit-overwrites
title: A commit overwrites what was committed
teaches: Lower offsets and offsets beyond the end are taken, and a running consumer does not notice.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, consumer: { max.poll.records: 1 } }
  C2: { group: g }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e3 }
  - C1: fetch
  - C1: { commit-offset: { partition: 0, offset: 3 } }
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - C1: fetch
  - C2: fetch
  - C1: { commit-offset: { partition: 0, offset: 9 } }
  - C1: fetch
