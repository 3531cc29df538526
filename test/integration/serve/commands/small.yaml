id: small
title: Two branches
teaches: Nothing.
broker: { group.initial.rebalance.delay.ms: 0 }
topics:
  t: { partitions: 1, config: { segment.bytes: 100 }, records: [{ key: k, value: first }] }
groups:
  g: { topic: t, reset: earliest, committed: { 0: 1 } }
branches:
  one:
    steps:
      - advance: 1s
  two:
    steps:
      - publisher: { produce: { topic: t, value: second } }
end:
  offsets: { g: { t: { 0: 1 } } }
