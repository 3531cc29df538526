id: transaction-lag
title: A marker counts as lag
teaches: A commit of the last record plus one leaves a lag of 1. The position passes the marker unless the poll is full.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
groups:
  a: { topic: t, reset: earliest }
  b: { topic: t, reset: earliest }
  c: { topic: t, reset: earliest }
  d: { topic: t, reset: earliest }
actors:
  P: { producer: { transactional.id: p } }
  A: { group: a, consumer: { isolation.level: read_committed } }
  B: { group: b, consumer: { enable.auto.commit: true } }
  C: { group: c, consumer: { isolation.level: read_committed, enable.auto.commit: true, max.poll.records: 1 } }
  D: { group: d, consumer: { isolation.level: read_committed, enable.auto.commit: true, max.poll.records: 1 } }
steps:
  - P: init-transactions
  - P: begin-transaction
  - P: { produce: e1 }
  - P: commit-transaction
  - A: fetch
  - A: { commit-offset: { partition: 0, offset: 1 } }
  - B: fetch
  - restart: B
  - C: fetch
  - restart: C
  - D: fetch
  - D: fetch
  - restart: D
