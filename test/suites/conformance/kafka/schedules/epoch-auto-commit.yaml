id: epoch-auto-commit
title: A member with auto-commit gives up a partition
teaches: It commits all its positions first.
broker: { group.consumer.heartbeat.interval.ms: 1s, group.consumer.session.timeout.ms: 8s }
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
  e2: { topic: t, partition: 1, value: { event_id: e2 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1:
    {
      group: g,
      subscribe: true,
      consumer: { group.protocol: consumer, enable.auto.commit: true, auto.commit.interval.ms: 5m },
    }
  C2: { group: g, subscribe: true, consumer: { group.protocol: consumer } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - C1: join
  - advance: 2s
  - C1: fetch
  - C2: join
  - C1: fetch
  - advance: 4s
  - C2: fetch
