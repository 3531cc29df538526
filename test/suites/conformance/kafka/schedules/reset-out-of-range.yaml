id: reset-out-of-range
title: The committed offset is not in the log
teaches: auto.offset.reset decides where to read, and the committed offset stays.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
groups:
  earliest: { topic: t, reset: earliest, committed: { 0: 1 } }
  latest: { topic: t, reset: latest, committed: { 0: 1 } }
  beyond: { topic: t, reset: earliest, committed: { 0: 9 } }
  valid: { topic: t, reset: latest, committed: { 0: 3 } }
actors: { C1: { group: earliest }, C2: { group: latest }, C3: { group: beyond }, C4: { group: valid } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e3 }
  - publisher: { produce: e4 }
  - delete-records: { topic: t, partition: 0, before: 2 }
  - C1: fetch
  - C2: fetch
  - C3: fetch
  - C4: fetch
