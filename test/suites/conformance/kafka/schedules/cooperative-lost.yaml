id: cooperative-lost
title: A cooperative member polls too late
teaches: It loses all its partitions, with their positions and pauses.
broker: { offsets.retention.check.interval.ms: 1s }
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  C1:
    {
      group: g,
      subscribe: true,
      consumer: { partition.assignment.strategy: cooperative-sticky, max.poll.interval.ms: 8s },
    }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - advance: 4s
  - C1: fetch
  - C1: pause
  - advance: 10s
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - C1: fetch
  - advance: 4s
  - C1: fetch
