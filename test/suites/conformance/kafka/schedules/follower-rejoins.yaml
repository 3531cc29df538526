id: follower-rejoins
title: A follower of a stable group joins again
teaches: Its metadata holds the generation, so the whole group rebalances.
topics: { t: { partitions: 2 } }
groups: { g: { topic: t, reset: earliest } }
actors: { C1: { group: g, subscribe: true }, C2: { group: g, subscribe: true } }
steps:
  - C1: join
  - C2: join
  - advance: 8s
  - rebalance: { group: g, without: [C1] }
  - advance: 8s
