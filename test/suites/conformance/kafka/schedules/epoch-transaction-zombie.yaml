id: epoch-transaction-zombie
title: A removed member sends offsets in a transaction
teaches: The group rejects them.
broker: { group.consumer.heartbeat.interval.ms: 1s, group.consumer.session.timeout.ms: 8s }
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  C1:
    {
      group: g,
      subscribe: true,
      consumer: { group.protocol: consumer, max.poll.interval.ms: 6s },
      producer: { transactional.id: a },
    }
  C2: { group: g, subscribe: true, consumer: { group.protocol: consumer } }
steps:
  - publisher: { produce: e1 }
  - C1: init-transactions
  - C1: join
  - advance: 2s
  - C1: fetch
  - C1: begin-transaction
  - C2: join
  - advance: 9s
  - C1: { send-offsets: { partition: 0, offset: 1 } }
  - C1: abort-transaction
  - C2: fetch
