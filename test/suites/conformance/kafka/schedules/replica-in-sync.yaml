id: replica-in-sync
title: A follower stalls
teaches: It holds back acks=all and the consumers until it leaves the in-sync set, and rejoins when it has caught up.
broker: { replica.lag.time.max.ms: 16s }
topics: { t: { partitions: 1, replicas: 3 } }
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
steps:
  - W: { produce: e1 }
  - broker: { stall: 3 }
  - W1: { produce: e2 }
  - W: { produce: e3 }
  - advance: 4300ms
  - C: fetch
  - C: fetch
  - advance: 25s
  - C: fetch
  - W: { produce: e4 }
  - broker: { catch-up: 3 }
