id: acks-and-replicas
title: A leader fails before its follower has the last records
teaches: What acks=1 has acknowledged is lost, and acks=all has acknowledged nothing that is.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g }
  W1: { producer: { acks: "1" } }
  W2: { producer: { acks: all, request.timeout.ms: 2s, delivery.timeout.ms: 4300 } }
steps:
  - W2: { produce: e1 }
  - broker: { pause-replication: t }
  - W1: { produce: e2 }
  - W2: { produce: e3 }
  - advance: 4300ms
  - broker: { fail-over: t }
  - W2: { produce: e4 }
  - C1: fetch
