id: retries-idempotent
title: An idempotent producer retries
teaches: The broker recognizes the retry, and answers with the original offset.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
actors: { W1: { producer: { retries: 3, enable.idempotence: true } } }
steps:
  - W1: { produce: e1 }
    fault: lost-request
  - W1: { produce: e2 }
    fault: lost-reply
  - W1: { produce: e3 }
