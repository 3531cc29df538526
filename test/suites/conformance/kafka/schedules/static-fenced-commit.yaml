id: static-fenced-commit
title: A fenced member commits before it knows
teaches: Its commit is refused, and it joins again at its next poll but one.
topics: { t: { partitions: 1 } }
events: { e1: { topic: t, value: { event_id: e1 } } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1: { group: g, subscribe: true, consumer: { group.instance.id: x, heartbeat.interval.ms: 20s } }
  C2: { group: g, subscribe: true, consumer: { group.instance.id: x, heartbeat.interval.ms: 20s } }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - advance: 3s
  - C1: fetch
  - C2: join
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - C1: fetch
