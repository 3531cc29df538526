id: compact-needs-key
title: A record without a key goes to a compacted topic
teaches: The broker refuses it.
topics:
  t: { partitions: 1, config: { cleanup.policy: compact, segment.ms: 4s, min.cleanable.dirty.ratio: 0.01 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, key: x, value: { event_id: e2 } }
actors:
  W: { producer: { acks: all } }
steps:
  - W: { produce: e1 }
  - W: { produce: e2 }
