id: kafka-parts
topics:
  in: { partitions: 1, records: [a1] }
  in.retry: { partitions: 1 }
  out: { partitions: 1 }
  state: { partitions: 1, config: { cleanup.policy: compact, segment.ms: 1m } }
  safe: { partitions: 1, replicas: 3, config: { min.insync.replicas: 2 } }
events:
  a1: { topic: in, key: a, value: { event_id: a1, amount: 5 } }
  b1: { topic: out, key: a, value: { event_id: b1, amount: 5 } }
  k1: { topic: state, key: k, value: { event_id: k1, status: new } }
  k2: { topic: state, key: k, value: { event_id: k2, status: paid } }
  k3: { topic: state, key: m, value: { event_id: k3, status: new } }
  s1: { topic: safe, key: s, value: { event_id: s1 } }
groups:
  copier: { topics: [in, in.retry], reset: earliest }
actors:
  C1: { group: copier, producer: { transactional.id: copier-1 } }
  C2: { producer: { transactional.id: copier-1 } }
invariants: []
end: { log: { in: { 0: [a1] } } }
branches:
  transactions:
    steps:
      - C1: init-transactions
      - C1: fetch
      - C1: begin-transaction
      - C1: { produce: b1 }
      - C1: { send-offsets: { topic: in, partition: 0, offset: 1 } }
      - C1: commit-transaction
      - C1: begin-transaction
      - C1: { produce: b1 }
      - C2: init-transactions
  pauses:
    steps:
      - C1: fetch
      - C1: { pause: { topic: in, partition: 0 } }
      - C1: fetch
      - C1: resume
  compaction:
    steps:
      - publisher: { produce: k1 }
      - publisher: { produce: k2 }
      - advance: 2m
      - publisher: { produce: k3 }
      - advance: 2m
  replicas:
    steps:
      - publisher: { produce: s1 }
      - broker: { stall: 3 }
      - broker: { stop: 2 }
      - publisher: { produce: s1 }
        expect: { error: TimeoutException }
      - advance: 1m
