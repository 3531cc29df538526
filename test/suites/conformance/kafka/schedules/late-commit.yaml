id: late-commit
title: A commit is under way while its group rebalances
teaches: What its client sends later stands behind it, so that the commit arrives before the member joins anew.
topics: { t: { partitions: 2 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
groups: { g: { topic: t, reset: earliest } }
actors: { C1: { group: g, subscribe: true }, C2: { group: g, subscribe: true } }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - advance: 3s
  - C1: fetch
  - C1: { commit-offset: { partition: 0, offset: 1, async: true } }
    fault: { delay: then }
  - C2: join
  - advance: 4s
  - C1: fetch
  - advance: 4s
  - say: The commit arrives.
    label: then
  - advance: 4s
  - C1: { commit-offset: { partition: 0, offset: 1 } }
