id: compact-lag
title: A compacted topic has limits on its lag
teaches: The minimum protects young records. The maximum also limits how long a segment stays active.
broker: { log.cleaner.backoff.ms: 500ms }
topics:
  t:
    {
      partitions: 1,
      config: { cleanup.policy: compact, segment.ms: 4s, min.cleanable.dirty.ratio: 0.01, min.compaction.lag.ms: 15s },
    }
  u: { partitions: 1, config: { cleanup.policy: compact, max.compaction.lag.ms: 4s } }
events:
  e1: { topic: t, key: x, value: { event_id: e1 } }
  e2: { topic: t, key: x, value: { event_id: e2 } }
  e3: { topic: t, key: y, value: { event_id: e3 } }
  e4: { topic: u, key: x, value: { event_id: e4 } }
  e5: { topic: u, key: x, value: { event_id: e5 } }
  e6: { topic: u, key: y, value: { event_id: e6 } }
groups:
  a: { topic: t, reset: earliest }
  b: { topic: t, reset: earliest }
actors:
  A: { group: a }
  B: { group: b }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e4 }
  - publisher: { produce: e5 }
  - advance: 5s
  - publisher: { produce: e3 }
  - publisher: { produce: e6 }
  - advance: 3s
  - A: fetch
  - advance: 11s
  - B: fetch
