id: transaction-static-zombie
title: A static member sends offsets after another has taken its place
teaches: The group refuses them, and the transaction must abort.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  C1: { group: g, subscribe: true, consumer: { group.instance.id: one }, producer: { transactional.id: c1 } }
  C2: { group: g, subscribe: true, consumer: { group.instance.id: one } }
steps:
  - C1: init-transactions
  - C1: join
  - advance: 4s
  - publisher: { produce: e1 }
  - C1: fetch
  - C1: begin-transaction
  - C2: join
  - C1: { send-offsets: { partition: 0, offset: 1 } }
  - C1: commit-transaction
  - C1: abort-transaction
