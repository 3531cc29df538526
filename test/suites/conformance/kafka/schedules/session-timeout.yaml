id: session-timeout
title: A member crashes
teaches: Its partitions stay with it until its session is over.
broker: { group.min.session.timeout.ms: 1s }
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 1, value: { event_id: e1 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true }
  C2: { group: g, subscribe: true, consumer: { session.timeout.ms: 10s } }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - C2: join
  - advance: 6s
  - crash: C2
  - advance: 3s
  - C1: fetch
  - advance: 12s
  - C1: fetch
