id: compact-transactions
title: A topic with transactions is compacted
teaches: Aborted records go and replace nothing. An open transaction holds the cleaner back.
broker: { log.cleaner.backoff.ms: 500ms }
topics:
  t: { partitions: 1, config: { cleanup.policy: compact, segment.ms: 4s, min.cleanable.dirty.ratio: 0.01 } }
events:
  e1: { topic: t, key: x, value: { event_id: e1 } }
  e2: { topic: t, key: x, value: { event_id: e2 } }
  e3: { topic: t, key: y, value: { event_id: e3 } }
  e4: { topic: t, key: z, value: { event_id: e4 } }
  e5: { topic: t, key: z, value: { event_id: e5 } }
  e6: { topic: t, key: w, value: { event_id: e6 } }
groups:
  a: { topic: t, reset: earliest }
  b: { topic: t, reset: earliest }
actors:
  A: { group: a }
  B: { group: b }
  P: { producer: { transactional.id: p } }
steps:
  - P: init-transactions
  - publisher: { produce: e1 }
  - P: begin-transaction
  - P: { produce: e2 }
  - P: abort-transaction
  - advance: 5s
  - P: begin-transaction
  - P: { produce: e3 }
  - publisher: { produce: e4 }
  - publisher: { produce: e5 }
  - advance: 5s
  - publisher: { produce: e6 }
  - advance: 3s
  - A: fetch
  - P: commit-transaction
  - advance: 4s
  - B: fetch
