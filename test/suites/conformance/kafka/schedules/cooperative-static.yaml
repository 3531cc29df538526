id: cooperative-static
title: A static cooperative member restarts
teaches: It gets its partitions back, and the other member notices nothing.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 1, value: { event_id: e1 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  C1:
    {
      group: g,
      subscribe: true,
      consumer: { partition.assignment.strategy: cooperative-sticky, group.instance.id: one },
    }
  C2:
    {
      group: g,
      subscribe: true,
      consumer: { partition.assignment.strategy: cooperative-sticky, group.instance.id: two },
    }
steps:
  - C1: join
  - C2: join
  - advance: 7s
  - restart: C2
  - C2: join
  - advance: 5s
  - publisher: { produce: e1 }
  - C2: fetch
