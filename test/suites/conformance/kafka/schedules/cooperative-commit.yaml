id: cooperative-commit
title: A cooperative member reads while its group waits for another
teaches: It gets records but cannot commit them. Auto-commit misses a partition that then moves.
topics: { t: { partitions: 3 } }
events:
  e1: { topic: t, partition: 1, value: { event_id: e1 } }
  e2: { topic: t, partition: 2, value: { event_id: e2 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  C1:
    {
      group: g,
      subscribe: true,
      consumer:
        { partition.assignment.strategy: cooperative-sticky, enable.auto.commit: true, auto.commit.interval.ms: 1h },
    }
  C2: { group: g, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
  C3: { group: g, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
steps:
  - C1: join
  - C2: join
  - advance: 7s
  - publisher: { produce: e1 }
  - C2: fetch
  - C3: join
  - advance: 4s
  - publisher: { produce: e2 }
  - C1: fetch
  - C1: { commit-offset: { partition: 2, offset: 1 } }
  - C1: fetch
  - C2: fetch
  - advance: 9s
  - C3: fetch
