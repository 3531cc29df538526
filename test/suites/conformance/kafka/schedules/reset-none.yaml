id: reset-none
title: auto.offset.reset is none
teaches: The application gets an exception where there is no offset to continue from.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
groups:
  new: { topic: t, reset: none }
  behind: { topic: t, reset: none, committed: { 0: 0 } }
  beyond: { topic: t, reset: none, committed: { 0: 9 } }
actors: { C1: { group: new }, C2: { group: behind }, C3: { group: beyond } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e3 }
  - delete-records: { topic: t, partition: 0, before: 2 }
  - C1: fetch
  - C1: fetch
  - C2: fetch
  - C2: fetch
  - C3: fetch
  - C1: { seek: { partition: 0, offset: 2 } }
  - C1: fetch
