id: replica-offline
title: The only replica in sync stops
teaches: The partition has no leader until that replica returns, and nothing is lost.
broker: { replica.lag.time.max.ms: 16s }
topics: { t: { partitions: 1, replicas: 2 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  W: { producer: { acks: all, request.timeout.ms: 2s, delivery.timeout.ms: 4300 } }
  W1: { producer: { acks: "1" } }
  C: { group: g }
  W0: { producer: { retries: 0, request.timeout.ms: 2s, delivery.timeout.ms: 4300 } }
steps:
  - W: { produce: e1 }
  - broker: { stop: 2 }
  - W: { produce: e2 }
  - broker: { stop: 1 }
  - broker: { start: 2 }
  - W: { produce: e3 }
  - advance: 4300ms
  - W0: { produce: e3 }
  - advance: 4300ms
  - C: fetch
  - broker: { start: 1 }
  - W: { produce: e4 }
  - C: fetch
