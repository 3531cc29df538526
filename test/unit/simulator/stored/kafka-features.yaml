# Every line that a snapshot has for transactions, groups, compaction and replicas.
id: kafka-features
topics:
  in: { partitions: 2, records: [{ partition: 0, value: { event_id: a } }] }
  retry: { partitions: 1 }
  out: { partitions: 1 }
  state: { partitions: 1, config: { cleanup.policy: compact, segment.ms: 1m } }
  safe: { partitions: 1, replicas: 2, config: { unclean.leader.election.enable: true } }
groups:
  copier: { topic: in, reset: earliest }
  reader: { topic: out, reset: earliest }
  both: { topics: [in, retry], reset: earliest }
actors:
  T1: { group: copier, partitions: [0], producer: { transactional.id: copy } }
  T2: { producer: { transactional.id: copy } }
  R: { group: reader, consumer: { isolation.level: read_committed } }
  M1: { group: both, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
  M2: { group: both, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
branches:
  transactions:
    steps:
      - T1: init-transactions
      - T1: begin-transaction
      - T1: abort-transaction
      - T1: begin-transaction
      - T1: { produce: { topic: out, key: k, value: { event_id: b } } }
      - T1: { send-offsets: 1 }
      - R: fetch
      - T1: commit-transaction
        fault: { kind: lost-reply, retries: fail }
      - T1: begin-transaction
        expect: { error: IllegalStateException }
      - T1: commit-transaction
      - T1: begin-transaction
      - T1: { produce: { topic: out, key: k, value: { event_id: c } } }
      - T2: init-transactions
      - T1: commit-transaction
        expect: { error: ProducerFencedException }
      - R: fetch
      - T2: begin-transaction
      - T2: { produce: { topic: out, key: k, value: { event_id: d } } }
      - advance: 2m
  groups:
    steps:
      - M1: join
      - advance: 3s
      - M1: pause
      - M2: join
      - advance: 10s
      - M1: { resume: { topic: in } }
      - M1: { fetch: { topic: in, partition: 0 } }
      - M1: { commit-offset: { topic: in, partition: 0, offset: 1 } }
        expect: { offsets: { both: { in: { 0: 1 } } } }
  logs:
    steps:
      - P: { produce: { topic: state, key: k, value: old } }
      - P: { produce: { topic: state, key: k, value: new } }
      - broker: { stall: 2 }
      - P: { produce: { topic: safe, value: lost } }
        expect: { client: ok }
      - advance: 2m
      - P: { produce: { topic: state, key: other, value: ~ } }
      - advance: 15s
      - broker: { stop: 2 }
      - broker: { stop: 1 }
      - broker: { start: 2 }
      - broker: { start: 1 }
      - broker: { stop: 2 }
