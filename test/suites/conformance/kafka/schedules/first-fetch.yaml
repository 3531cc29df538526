id: first-fetch
title: A consumer polls for the first time
teaches: It continues from the offset that is committed by then.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
groups: { g: { topic: t, reset: earliest, committed: { 0: 0 } } }
actors: { C1: { group: g }, C2: { group: g } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - C1: fetch
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - C2: fetch
