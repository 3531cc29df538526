id: acks-0
title: A producer waits for no answer
teaches: It learns neither the offset nor of a refusal.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
actors: { W1: { producer: { acks: "0" } } }
steps:
  - W1: { produce: e1 }
  - W1: { produce: { event: e1, timestamp: "2099-01-01T00:00:00Z" } }
