id: idempotence-off
title: Settings without idempotence
teaches: The client takes them where they switch it off themselves.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
actors:
  W1: { producer: { max.in.flight.requests.per.connection: 6, enable.idempotence: false } }
  W2: { producer: { acks: "1" } }
  W3: { producer: { retries: 0 } }
steps:
  - W1: { produce: e1 }
  - W2: { produce: e1 }
  - W3: { produce: e1 }
