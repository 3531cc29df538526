id: transaction-zombie
title: A member sends offsets after it has dropped out of its group
teaches: The group refuses them and the transaction must abort. A consumer that never joined is not checked.
broker: { offsets.retention.check.interval.ms: 1s }
topics: { t: { partitions: 1 }, out: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: out, value: { event_id: e2 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  C1: { group: g, subscribe: true, consumer: { max.poll.interval.ms: 8s }, producer: { transactional.id: c1 } }
  C2: { group: g, subscribe: true }
  S: { group: g, producer: { transactional.id: s } }
steps:
  - publisher: { produce: e1 }
  - C1: init-transactions
  - C1: join
  - advance: 4s
  - C1: fetch
  - C1: begin-transaction
  - C1: { produce: e2 }
  - advance: 10s
  - C2: join
  - advance: 4s
  - C2: fetch
  - C1: { send-offsets: { partition: 0, offset: 1 } }
  - C1: commit-transaction
  - C1: abort-transaction
  - S: init-transactions
  - S: begin-transaction
  - S: { send-offsets: { partition: 0, offset: 1 } }
  - S: commit-transaction
