id: replica-eligible
title: Replicas stop one after another below min.insync.replicas
teaches: One that left when the high watermark stood still may lead. One that left earlier may not.
broker: { replica.lag.time.max.ms: 16s }
topics: { t: { partitions: 1, replicas: 3, config: { min.insync.replicas: 2 } } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  W: { producer: { acks: all } }
  W1: { producer: { acks: "1" } }
  C: { group: g }
steps:
  - broker: { stop: 3 }
  - W: { produce: e1 }
  - broker: { stop: 2 }
  - W1: { produce: e2 }
  - broker: { stop: 1 }
  - broker: { start: 3 }
  - broker: { start: 2 }
  - W: { produce: e3 }
  - C: fetch
  - broker: { start: 1 }
