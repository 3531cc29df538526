id: compact-keys
title: A topic is compacted
teaches: The last record of each key stays, and the active segment is left alone. Offsets keep their gaps.
broker: { log.cleaner.backoff.ms: 500ms }
topics:
  t: { partitions: 1, config: { cleanup.policy: compact, segment.ms: 4s, min.cleanable.dirty.ratio: 0.01 } }
events:
  e1: { topic: t, key: x, value: { event_id: e1 } }
  e2: { topic: t, key: y, value: { event_id: e2 } }
  e3: { topic: t, key: x, value: { event_id: e3 } }
  e4: { topic: t, key: x, value: { event_id: e4 } }
  e5: { topic: t, key: y, value: { event_id: e5 } }
  e6: { topic: t, key: y, value: { event_id: e6 } }
groups:
  a: { topic: t, reset: earliest }
  b: { topic: t, reset: earliest }
actors:
  A: { group: a }
  B: { group: b }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e3 }
  - publisher: { produce: e4 }
  - A: fetch
  - advance: 5s
  - publisher: { produce: e5 }
  - publisher: { produce: e6 }
  - advance: 4s
  - B: fetch
  - B: { seek: { partition: 0, offset: 2 } }
  - B: fetch
