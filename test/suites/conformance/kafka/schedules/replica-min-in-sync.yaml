id: replica-min-in-sync
title: Fewer replicas are in sync than min.insync.replicas
teaches: acks=all is refused. acks=1 is accepted, but consumers do not get the record yet.
broker: { replica.lag.time.max.ms: 16s }
topics: { t: { partitions: 1, replicas: 3, config: { min.insync.replicas: 2 } } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
  e5: { topic: t, value: { event_id: e5 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  W: { producer: { acks: all, request.timeout.ms: 2s, delivery.timeout.ms: 4300 } }
  W1: { producer: { acks: "1" } }
  C: { group: g }
  W0: { producer: { retries: 0 } }
steps:
  - broker: { stop: 3 }
  - W: { produce: e1 }
  - broker: { stop: 2 }
  - W: { produce: e2 }
  - advance: 4300ms
  - W0: { produce: e3 }
  - W1: { produce: e4 }
  - C: fetch
  - C: fetch
  - broker: { start: 2 }
  - C: fetch
  - W: { produce: e5 }
