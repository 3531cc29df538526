id: crash-and-repeat
title: The consumer crashes after it reads
teaches: Kafka delivers a record again until its offset is committed.
topics:
  orders: { partitions: 1 }
events:
  order-1: { topic: orders, key: anna, value: { event_id: order-1 } }
groups:
  billing: { topic: orders, reset: earliest }
actors:
  billing: { group: billing }
steps:
  - publisher: { produce: order-1 }
  - billing: fetch
    say: billing has the record, and has not committed its offset.
  - crash: billing
  - restart: billing
  - billing: fetch
    ask:
      question: What does billing get now?
      answers:
        - Nothing
        - The same record
      right: 2
      because: The group has no committed offset, so it starts from the beginning.
    expect: { records: [order-1] }
