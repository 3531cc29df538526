id: compact-ratio
title: Little of a compacted topic is new
teaches: The cleaner waits until the new part is above min.cleanable.dirty.ratio.
broker: { log.cleaner.backoff.ms: 500ms }
topics:
  t: { partitions: 1, config: { cleanup.policy: compact, segment.ms: 4s } }
events:
  e1: { topic: t, key: x, value: { event_id: e1 } }
  e2: { topic: t, key: y, value: { event_id: e2 } }
  e3: { topic: t, key: z, value: { event_id: e3 } }
  e4: { topic: t, key: x, value: { event_id: e4 } }
  e5: { topic: t, key: k, value: { event_id: e5 } }
  e6: { topic: t, key: l, value: { event_id: e6 } }
  e7: { topic: t, key: m, value: { event_id: e7 } }
  e8: { topic: t, key: n, value: { event_id: e8 } }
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
  - advance: 5s
  - publisher: { produce: e4 }
  - advance: 5s
  - publisher: { produce: e5 }
  - publisher: { produce: e6 }
  - publisher: { produce: e7 }
  - advance: 3s
  - A: fetch
  - advance: 2s
  - publisher: { produce: e8 }
  - advance: 3s
  - B: fetch
