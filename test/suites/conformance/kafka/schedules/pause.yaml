id: pause
title: A member pauses a partition
teaches: It gets no records of it, keeps its position, and stays in its group while it polls.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
  e2: { topic: t, partition: 1, value: { event_id: e2 } }
  e3: { topic: t, partition: 1, value: { event_id: e3 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  C1: { group: g, subscribe: true, consumer: { max.poll.interval.ms: 8s } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - C1: { pause: { partition: 0 } }
  - C1: join
  - advance: 4s
  - C1: { pause: { partition: 0 } }
  - C1: fetch
  - C1: pause
  - publisher: { produce: e3 }
  - C1: fetch
  - advance: 12s
  - C1: { resume: { partition: 0 } }
  - C1: fetch
  - C1: resume
  - C1: fetch
