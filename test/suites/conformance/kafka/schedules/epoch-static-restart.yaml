id: epoch-static-restart
title: A static member restarts
teaches: It gets its partitions back, and the other member notices nothing.
broker: { group.consumer.heartbeat.interval.ms: 1s, group.consumer.session.timeout.ms: 8s }
topics: { t: { partitions: 3 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1:
    {
      group: g,
      subscribe: true,
      consumer: { group.protocol: consumer, group.remote.assignor: range, group.instance.id: one },
    }
  C2:
    {
      group: g,
      subscribe: true,
      consumer: { group.protocol: consumer, group.remote.assignor: range, group.instance.id: two },
    }
steps:
  - C1: join
  - advance: 2s
  - C2: join
  - advance: 4s
  - C2: leave
  - advance: 2s
  - C2: join
  - advance: 3s
