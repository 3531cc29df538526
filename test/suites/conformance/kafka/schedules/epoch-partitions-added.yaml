id: epoch-partitions-added
title: A topic gets another partition
teaches: The broker assigns it at the next heartbeat.
broker: { group.consumer.heartbeat.interval.ms: 1s, group.consumer.session.timeout.ms: 8s }
topics: { t: { partitions: 1 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { group.protocol: consumer } }
steps:
  - C1: join
  - advance: 2s
  - add-partitions: { topic: t, partitions: 2 }
  - advance: 4s
