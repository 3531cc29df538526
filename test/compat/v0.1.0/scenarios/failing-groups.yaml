id: failing-groups
title: Members come and go
teaches: A group tells of each member that it loses, and of what its clients do by themselves.

topics:
  orders: { partitions: 2, config: { retention.ms: 1h, segment.ms: 10m } }
events:
  e1: { topic: orders, partition: 0, key: anna, value: { event_id: e1 } }
  e2: { topic: orders, partition: 1, key: bert, value: { event_id: e2 } }
groups:
  billing: { topic: orders, reset: earliest }
  readers: { topic: orders, reset: latest }
  shipping: { topic: orders, reset: earliest }
actors:
  A: { group: billing, subscribe: true, consumer: { group.instance.id: one } }
  B: { group: billing, subscribe: true, consumer: { group.instance.id: one } }
  C: { group: billing, subscribe: true, consumer: { max.poll.interval.ms: 1m } }
  D: { group: billing, subscribe: true, consumer: { enable.auto.commit: true } }
  R: { group: readers }
  X: { group: shipping, subscribe: true, consumer: { max.poll.interval.ms: 30s } }
  Y: { group: shipping, subscribe: true, consumer: { max.poll.interval.ms: 30s } }
  Z: { group: shipping, subscribe: true, consumer: { max.poll.interval.ms: 30s } }
  W: { producer: { acks: "1" } }

steps:
  - publisher: { produce: { event: e1, count: 2 } }
  - publisher: { produce: e2 }
  - publisher: { enqueue: { event: e2, count: 2 } }
    as: later
  - publisher: { ack: later }
  - A: join
  - advance: 3s
  - B: join
  - C: join
  - D: join
  - advance: 10s
  - A: fetch
  - B: fetch
  - C: fetch
  - D: fetch
  - advance: 10s
  - D: fetch
  - advance: 90s
  - B: fetch
  - C: fetch
  - C: { commit-offset: { partition: 0, offset: 1, async: true } }
  - rebalance: billing
  - rebalance: { group: billing, without: [D] }
  - B: leave
  - freeze: D
  - advance: 5m
  - thaw: D
  - D: { commit-offset: { partition: 1, offset: 1, async: true } }
  - D: fetch
  - R: { fetch: { partition: 1, max: 5 } }
    expect: { records: [e1] }
  - R: { commit-offset: { offsets: { 0: 1 } } }
  - add-partitions: { topic: orders, partitions: 3 }
  - delete-records: { topic: orders, partition: 0, before: 1 }
  - delete-records: { topic: orders, partition: 0, before: end }
  - broker: { pause-replication: orders }
  - W: { produce: e1 }
  - broker: { fail-over: orders }
  - advance: 8d
  - X: join
  - Y: join
  - advance: 10s
  - X: fetch
  - freeze: Y
  - Z: join
  - X: fetch
  - advance: 40s
