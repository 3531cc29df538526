id: logs
topics:
  state:
    {
      partitions: 1,
      config: { cleanup.policy: compact, segment.ms: 1m, delete.retention.ms: 5m, min.cleanable.dirty.ratio: 0.01 },
    }
  orders: { partitions: 1, replicas: 3, config: { min.insync.replicas: 2 } }
  risky: { partitions: 1, replicas: 2, config: { unclean.leader.election.enable: true } }
events:
  a1: { topic: state, key: a, value: { event_id: a1 } }
  a2: { topic: state, key: a, value: { event_id: a2 } }
  b1: { topic: state, key: b, value: { event_id: b1 } }
  b-gone: { topic: state, key: b, value: null }
  o1: { topic: orders, value: { event_id: o1 } }
  o2: { topic: orders, value: { event_id: o2 } }
  k1: { topic: risky, value: { event_id: k1 } }
groups:
  view: { topic: state, reset: earliest }
  main: { topic: orders, reset: earliest }
  bold: { topic: risky, reset: earliest }
actors:
  V: { group: view }
  C: { group: main }
  B: { group: bold }
branches:
  compaction:
    steps:
      - P: { produce: a1 }
      - P: { produce: b1 }
      - P: { produce: a2 }
      - P: { produce: b-gone }
      - advance: 2m
      - P: { produce: a2 }
      - advance: 1m
      - V: { fetch: 5 }
      - advance: 10m
      - P: { produce: a1 }
      - advance: 10m
      - check: { high-watermark: { state: { 0: 6 } } }
  in-sync:
    steps:
      - broker: { stall: 3 }
      - P: { produce: o1 }
      - C: fetch
      - advance: 1m
      - broker: { stall: 2 }
      - advance: 1m
      - P: { produce: o2 }
        expect: { error: TimeoutException }
      - advance: 2m
      - P: { produce: o2 }
        expect: { error: NOT_ENOUGH_REPLICAS }
      - advance: 2m
      - check: { replicas: { orders: { 0: { leader: 1 } } } }
      - broker: { catch-up: 2 }
      - broker: { stop: 1 }
      - broker: { stop: 2 }
      - C: fetch
      - P: { produce: o2 }
        expect: { error: NOT_LEADER_OR_FOLLOWER }
  unclean:
    steps:
      - broker: { stop: 2 }
      - P: { produce: k1 }
      - B: fetch
      - broker: { stop: 1 }
      - broker: { start: 2 }
      - advance: 10m
      - B: fetch
      - broker: { start: 1 }
      - check: { high-watermark: { risky: { 0: 0 } } }
