id: replica-transaction
title: A transaction commits while a follower stalls
teaches: The commit succeeds, but its records are readable only once the marker is replicated.
broker: { replica.lag.time.max.ms: 16s }
topics: { t: { partitions: 1, replicas: 2 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
groups:
  r: { topic: t, reset: earliest }
actors:
  P: { producer: { transactional.id: p } }
  R: { group: r, consumer: { isolation.level: read_committed } }
steps:
  - P: init-transactions
  - P: begin-transaction
  - P: { produce: e1 }
  - broker: { stall: 2 }
  - P: commit-transaction
  - R: fetch
  - broker: { catch-up: 2 }
  - R: fetch
  - P: begin-transaction
  - P: { produce: e2 }
  - P: commit-transaction
  - R: fetch
