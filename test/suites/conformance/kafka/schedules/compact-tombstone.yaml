id: compact-tombstone
title: A tombstone is compacted
teaches: It removes the records of its key, and goes itself at a compaction after delete.retention.ms.
broker: { log.cleaner.backoff.ms: 500ms }
topics:
  t:
    {
      partitions: 1,
      config: { cleanup.policy: compact, segment.ms: 4s, min.cleanable.dirty.ratio: 0.01, delete.retention.ms: 6s },
    }
events:
  e1: { topic: t, key: x, value: { event_id: e1 } }
  e2: { topic: t, key: x, value: null }
  e3: { topic: t, key: y, value: { event_id: e3 } }
  e4: { topic: t, key: z, value: { event_id: e4 } }
  e5: { topic: t, key: w, value: { event_id: e5 } }
groups:
  a: { topic: t, reset: earliest }
  b: { topic: t, reset: earliest }
  c: { topic: t, reset: earliest }
actors:
  A: { group: a }
  B: { group: b }
  C: { group: c }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e3 }
  - advance: 5s
  - publisher: { produce: e4 }
  - advance: 3s
  - A: fetch
  - advance: 9s
  - B: fetch
  - publisher: { produce: e5 }
  - advance: 4s
  - C: fetch
