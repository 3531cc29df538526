id: retries-default
title: Clients without settings lose a request or a reply
teaches: They retry a send, a synchronous commit and a transactional call, and the application notices nothing.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  W: {}
  # Kafka's default. The recorder would shorten it.
  C: { group: g, consumer: { default.api.timeout.ms: 60s } }
  P: { producer: { transactional.id: p } }
steps:
  - W: { produce: e1 }
    fault: lost-request
  - W: { produce: e2 }
    fault: lost-reply
  - C: fetch
  - C: { commit-offset: { partition: 0, offset: 1 } }
    fault: lost-reply
  - C: { commit-offset: { partition: 0, offset: 2 } }
    fault: lost-request
  - P: init-transactions
    fault: lost-reply
  - P: begin-transaction
  - P: { produce: e3 }
  - P: commit-transaction
    fault: lost-reply
  - P: begin-transaction
  - P: { produce: e4 }
  - P: abort-transaction
    fault: lost-request
