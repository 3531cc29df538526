id: replica-election
title: A leader stops
teaches: The next replica in sync leads, without what only the old leader had. The old one returns as a follower.
broker: { replica.lag.time.max.ms: 16s }
topics: { t: { partitions: 2, replicas: 3 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
  e2: { topic: t, partition: 0, value: { event_id: e2 } }
  e3: { topic: t, partition: 0, value: { event_id: e3 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  W: { producer: { acks: all } }
  W1: { producer: { acks: "1" } }
  C: { group: g }
steps:
  - W: { produce: e1 }
  - C: fetch
  - broker: { stall: 2 }
  - W1: { produce: e2 }
  - broker: { stop: 1 }
  - broker: { catch-up: 2 }
  - W: { produce: e3 }
  - C: fetch
  - broker: { start: 1 }
