id: epoch-static-crash
title: A static member crashes and starts again at once
teaches: Its instance id is still taken, so the new client fails.
broker:
  group.consumer.heartbeat.interval.ms: 1s
  group.consumer.session.timeout.ms: 8s
  offsets.retention.check.interval.ms: 1s
topics: { t: { partitions: 2 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { group.protocol: consumer, group.instance.id: one } }
steps:
  - C1: join
  - advance: 2s
  - crash: C1
  - restart: C1
  - C1: join
  - advance: 10s
  - restart: C1
  - C1: join
  - advance: 2s
