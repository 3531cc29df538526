id: latest-member
title: A new group begins at the end
teaches: A record that comes before the members have their partitions is not read.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
groups: { g: { topic: t, reset: latest } }
actors: { C1: { group: g, subscribe: true } }
steps:
  - C1: join
  - publisher: { produce: e1 }
  - advance: 4s
  - publisher: { produce: e2 }
  - C1: fetch
