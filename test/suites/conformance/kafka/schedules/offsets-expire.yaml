id: offsets-expire
title: A group has no member any more
teaches: Its committed offsets go after offsets.retention.minutes, and then auto.offset.reset decides.
broker: { offsets.retention.minutes: 1, offsets.retention.check.interval.ms: 1s }
topics: { t: { partitions: 1 } }
events: { e1: { topic: t, value: { event_id: e1 } } }
groups: { g: { topic: t, reset: latest } }
actors: { C1: { group: g, subscribe: true }, C2: { group: g }, C3: { group: g } }
steps:
  - C1: join
  - advance: 3s
  - C1: fetch
  - publisher: { produce: e1 }
  - C1: { commit-offset: { partition: 0, offset: 0 } }
  - C1: leave
  - advance: 40s
  - C2: fetch
  - advance: 25s
  - C3: fetch
