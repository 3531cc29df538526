id: seek
title: A consumer seeks
teaches: The position moves and the committed offset stays; beyond the end auto.offset.reset decides.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
groups: { g: { topic: t, reset: earliest, committed: { 0: 2 } } }
actors: { C1: { group: g } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e3 }
  - C1: fetch
  - C1: { seek: { partition: 0, offset: 1 } }
  - C1: fetch
  - C1: { seek: { partition: 0, offset: 3 } }
  - C1: fetch
  - C1: { seek: { partition: 0, offset: 9 } }
  - C1: fetch
