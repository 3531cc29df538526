id: high-watermark
title: A record is not replicated yet
teaches: Consumers do not get it, and the end of the log that they see is the high watermark.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
groups: { g: { topic: t, reset: earliest } }
actors: { C1: { group: g }, W1: { producer: { acks: "1" } } }
steps:
  - W1: { produce: e1 }
  - C1: fetch
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - broker: { pause-replication: t }
  - W1: { produce: e2 }
  - C1: fetch
