id: idempotence-contradicted
title: Idempotence is asked for with settings that exclude it
teaches: The client does not start.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
actors:
  W1: { producer: { enable.idempotence: true, acks: "1" } }
  W2: { producer: { enable.idempotence: true, retries: 0 } }
  W3: { producer: { enable.idempotence: true, max.in.flight.requests.per.connection: 6 } }
steps:
  - W1: { produce: e1 }
  - W2: { produce: e1 }
  - W3: { produce: e1 }
