id: replica-unclean
title: A replica that is out of sync becomes the leader
teaches: Records that acks=all has acknowledged are lost, and their offsets are used again. A consumer that read them goes back.
broker: { replica.lag.time.max.ms: 16s }
topics: { t: { partitions: 1, replicas: 2, config: { unclean.leader.election.enable: true } } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
  e5: { topic: t, value: { event_id: e5 } }
  e6: { topic: t, value: { event_id: e6 } }
groups:
  g: { topic: t, reset: earliest }
  n: { topic: t, reset: none, committed: { 0: 0 } }
actors:
  W: { producer: { acks: all } }
  W1: { producer: { acks: "1" } }
  C: { group: g }
  N: { group: n }
steps:
  - W: { produce: e1 }
  - broker: { stop: 2 }
  - W: { produce: e2 }
  - W: { produce: e3 }
  - C: fetch
  - C: { commit-offset: { partition: 0, offset: 3 } }
  - N: fetch
  - broker: { stop: 1 }
  - C: fetch
  - broker: { start: 2 }
  - W1: { produce: e4 }
  - W1: { produce: e5 }
  - W1: { produce: e6 }
  - advance: 2s
  - C: fetch
  - N: fetch
  - restart: C
  - C: fetch
  - broker: { start: 1 }
