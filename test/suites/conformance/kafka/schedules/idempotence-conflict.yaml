id: idempotence-conflict
title: More than five requests in flight
teaches: The client refuses the setting unless idempotence is switched off.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
actors:
  W1: { producer: { max.in.flight.requests.per.connection: 6 } }
steps:
  - W1: { produce: e1 }
