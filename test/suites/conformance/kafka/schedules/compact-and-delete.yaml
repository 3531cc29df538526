id: compact-and-delete
title: A topic is compacted and has retention
teaches: Even the last record of a key goes when its segment is old. With compact alone it stays.
broker: { log.cleaner.backoff.ms: 500ms, log.retention.check.interval.ms: 1s }
topics:
  t:
    {
      partitions: 1,
      config: { cleanup.policy: "delete,compact", segment.ms: 4s, min.cleanable.dirty.ratio: 0.01, retention.ms: 15s },
    }
  u:
    {
      partitions: 1,
      config: { cleanup.policy: compact, segment.ms: 4s, min.cleanable.dirty.ratio: 0.01, retention.ms: 15s },
    }
events:
  e1: { topic: t, key: x, value: { event_id: e1 } }
  e2: { topic: t, key: x, value: { event_id: e2 } }
  e3: { topic: t, key: y, value: { event_id: e3 } }
  e4: { topic: u, key: x, value: { event_id: e4 } }
  e5: { topic: u, key: y, value: { event_id: e5 } }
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
  - advance: 5s
  - publisher: { produce: e3 }
  - publisher: { produce: e5 }
  - advance: 3s
  - A: fetch
  - advance: 14s
  - B: fetch
