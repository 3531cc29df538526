id: static-polls-too-late
title: A static member polls too late
teaches: It stops its heartbeats, and stays in its group until its session is over.
broker: { group.min.session.timeout.ms: 1s }
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 1, value: { event_id: e1 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { group.instance.id: a } }
  C2:
    group: g
    subscribe: true
    consumer: { group.instance.id: b, session.timeout.ms: 10s, max.poll.interval.ms: 5s }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - C2: join
  - advance: 6s
  - C2: fetch
  - advance: 7s
  - C1: fetch
  - C2: { commit-offset: { partition: 1, offset: 1 } }
  - advance: 12s
  - C1: fetch
