id: transaction-without-answer
title: A call of a transaction times out
teaches: Only the same call may follow, and repeating it is safe.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
groups:
  r: { topic: t, reset: earliest }
actors:
  P: { producer: { transactional.id: p } }
  R: { group: r, consumer: { isolation.level: read_committed } }
steps:
  - P: init-transactions
    fault: { kind: lost-reply, retries: fail }
  - P: begin-transaction
  - P: init-transactions
  - P: begin-transaction
  - P: { produce: e1 }
  - P: commit-transaction
    fault: { kind: lost-reply, retries: fail }
  - P: abort-transaction
  - P: begin-transaction
  - P: commit-transaction
  - P: begin-transaction
  - P: { produce: e2 }
  - P: commit-transaction
    fault: { kind: lost-request, retries: fail }
  - P: abort-transaction
  - R: fetch
  - R: fetch
  - P: commit-transaction
  - R: fetch
  - P: begin-transaction
  - P: { produce: e3 }
  - P: abort-transaction
    fault: { kind: lost-reply, retries: fail }
  - P: commit-transaction
  - P: abort-transaction
  - P: begin-transaction
  - P: { produce: e4 }
  - P: commit-transaction
