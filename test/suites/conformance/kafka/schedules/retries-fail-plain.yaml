id: retries-fail-plain
title: A producer without idempotence loses the reply to each retry
teaches: Each retry appends the record again.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
actors: { W1: { producer: { retries: 1, enable.idempotence: false } } }
steps:
  - W1: { produce: e1 }
    fault: { kind: lost-reply, retries: fail }
