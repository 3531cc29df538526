id: several-topics
title: A group reads two topics
teaches: The range assignor divides each by itself, and each partition has its own offset and pause.
topics: { a: { partitions: 3 }, b: { partitions: 3 } }
events:
  e1: { topic: a, partition: 0, value: { event_id: e1 } }
  e2: { topic: b, partition: 0, value: { event_id: e2 } }
groups:
  g: { topics: [a, b], reset: earliest }
actors:
  C1: { group: g, subscribe: true }
  C2: { group: g, subscribe: true }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - C1: join
  - advance: 4s
  - C1: { pause: { topic: a, partition: 0 } }
  - C1: fetch
  - C1: { commit-offset: { topic: b, partition: 0, offset: 1 } }
  - C1: fetch
  - C2: join
  - advance: 5s
  - C1: fetch
