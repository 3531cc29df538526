id: transaction-crash
title: A producer crashes after its commit has timed out
teaches: The transaction has committed if the request arrived. If not, the next producer aborts it.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
actors:
  P: { producer: { transactional.id: p } }
steps:
  - P: init-transactions
  - P: begin-transaction
  - P: { produce: e1 }
  - P: commit-transaction
    fault: { kind: lost-reply, retries: fail }
  - crash: P
  - restart: P
  - P: init-transactions
  - P: begin-transaction
  - P: { produce: e2 }
  - P: commit-transaction
    fault: { kind: lost-request, retries: fail }
  - crash: P
  - restart: P
  - P: init-transactions
  - P: begin-transaction
  - P: { produce: e3 }
  - crash: P
