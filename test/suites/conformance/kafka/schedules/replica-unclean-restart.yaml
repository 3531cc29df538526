id: replica-unclean-restart
title: A consumer restarts after an unclean election
teaches: An auto-commit carries the leader epoch, so the consumer finds where the logs differ. An offset beyond the log resets it.
broker: { replica.lag.time.max.ms: 16s }
topics: { t: { partitions: 1, replicas: 2, config: { unclean.leader.election.enable: true } } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
groups:
  a: { topic: t, reset: earliest }
  b: { topic: t, reset: earliest }
actors:
  W: { producer: { acks: all } }
  A: { group: a, consumer: { enable.auto.commit: true, auto.commit.interval.ms: 1h } }
  B: { group: b }
steps:
  - W: { produce: e1 }
  - broker: { stop: 2 }
  - W: { produce: e2 }
  - W: { produce: e3 }
  - A: fetch
  - restart: A
  - B: fetch
  - B: { commit-offset: { partition: 0, offset: 3 } }
  - restart: B
  - broker: { stop: 1 }
  - broker: { start: 2 }
  - W: { produce: e4 }
  - A: fetch
  - B: fetch
