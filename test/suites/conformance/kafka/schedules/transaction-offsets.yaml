id: transaction-offsets
title: A transaction commits an offset
teaches: The offset counts only if the transaction commits, and an abort does not move the position back.
topics: { t: { partitions: 1 }, out: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: out, value: { event_id: e3 } }
  e4: { topic: out, value: { event_id: e4 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  C: { group: g, subscribe: true, consumer: { max.poll.records: 1 }, producer: { transactional.id: c } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - C: init-transactions
  - C: join
  - advance: 4s
  - C: fetch
  - C: begin-transaction
  - C: { produce: e3 }
  - C: { send-offsets: { partition: 0, offset: 1 } }
  - C: commit-transaction
  - C: fetch
  - C: begin-transaction
  - C: { produce: e4 }
  - C: { send-offsets: { partition: 0, offset: 2 } }
  - C: abort-transaction
  - C: fetch
