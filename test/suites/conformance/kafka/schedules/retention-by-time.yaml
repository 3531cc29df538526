id: retention-by-time
title: Records grow old
teaches: They go although the group has not read them, and their offsets are not given again.
broker: { log.retention.check.interval.ms: 1s }
topics: { t: { partitions: 1, config: { retention.ms: 3s } } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
groups: { g: { topic: t, reset: earliest, committed: { 0: 0 } } }
actors: { C1: { group: g } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - advance: 6s
  - publisher: { produce: e3 }
  - C1: fetch
