id: auto-commit-on-revocation
title: A rebalance comes before auto-commit is due
teaches: The member commits what its polls have returned, and not what the client has fetched ahead.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 1, value: { event_id: e1 } }
  e2: { topic: t, partition: 1, value: { event_id: e2 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  C1:
    {
      group: g,
      subscribe: true,
      consumer: { enable.auto.commit: true, auto.commit.interval.ms: 1h, max.poll.records: 1 },
    }
  C2: { group: g, subscribe: true }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - C1: join
  - advance: 4s
  - C1: fetch
  - C1: pause
  - C1: fetch
  - C2: join
  - advance: 5s
  - C2: fetch
  - C1: fetch
