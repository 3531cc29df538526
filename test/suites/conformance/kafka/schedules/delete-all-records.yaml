id: delete-all-records
title: All records of a partition are deleted
teaches: The next record gets the next offset.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
groups: { g: { topic: t, reset: latest, committed: { 0: 0 } } }
actors: { C1: { group: g } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - delete-records: { topic: t, partition: 0, before: end }
  - C1: fetch
  - publisher: { produce: e3 }
  - C1: fetch
