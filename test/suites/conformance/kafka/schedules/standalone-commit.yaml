id: standalone-commit
title: A consumer with assigned partitions commits for a group that has members
teaches: The broker refuses it until the last member has left.
topics: { t: { partitions: 1 } }
events: { e1: { topic: t, value: { event_id: e1 } } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true }
  C2: { group: g }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - advance: 3s
  - C2: fetch
  - C2: { commit-offset: { partition: 0, offset: 1 } }
  - C1: leave
  - C2: { commit-offset: { partition: 0, offset: 1 } }
