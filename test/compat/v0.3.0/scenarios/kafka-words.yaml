id: kafka-words
title: Transactions, groups, compaction and replicas
teaches: Each part of Kafka that a scenario can use.
topics:
  orders: { partitions: 1, replicas: 3, config: { min.insync.replicas: 2 } }
  invoices: { partitions: 1 }
  prices: { partitions: 1, config: { cleanup.policy: compact, segment.ms: 1m } }
groups:
  billing: { topic: orders, reset: earliest }
  mail: { topics: [invoices, prices], reset: earliest }
actors:
  C1: { group: billing, producer: { transactional.id: copier } }
  M1:
    group: mail
    subscribe: true
    consumer: { isolation.level: read_committed, partition.assignment.strategy: cooperative-sticky }
steps:
  - publisher: { produce: { topic: prices, key: tea, value: { event_id: p1 } } }
  - publisher: { produce: { topic: prices, key: tea, value: { event_id: p2 } } }
  - advance: 2m
  - publisher: { produce: { topic: prices, key: milk, value: { event_id: p3 } } }
  - advance: 15s
  - broker: { stop: 3 }
  - publisher: { produce: { topic: orders, key: anna, value: { event_id: e1 } } }
    expect: { replicas: { orders: { 0: { leader: 1, in-sync: [1, 2] } } }, high-watermark: { orders: { 0: 1 } } }
  - C1: init-transactions
  - C1: fetch
    as: m
  - C1: begin-transaction
  - C1: { produce: { topic: invoices, value: "${m.value}" } }
  - C1: abort-transaction
  - C1: begin-transaction
  - C1: { produce: { topic: invoices, value: "${m.value}" } }
  - C1: { send-offsets: "${m.next}" }
    expect: { last-stable-offset: { invoices: { 0: 2 } } }
  - C1: commit-transaction
  - M1: join
  - advance: 3s
  - M1: pause
  - M1: fetch
    expect: { records: [] }
  - M1: resume
  - M1: fetch
