id: transaction-record-fails
title: A record of a transaction fails
teaches: The transaction can only abort, and then the producer works again.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
  e5: { topic: t, value: { event_id: e5 } }
  e6: { topic: t, value: { event_id: e6 } }
actors:
  P: { producer: { transactional.id: p } }
steps:
  - P: init-transactions
  - P: begin-transaction
  - P: { produce: e1 }
    fault: { kind: lost-reply, retries: fail }
  - P: commit-transaction
  - P: abort-transaction
  - P: begin-transaction
  - P: { produce: e2 }
  - P: { produce: e3 }
    fault: { error: MESSAGE_TOO_LARGE }
  - P: commit-transaction
  - P: abort-transaction
  - P: begin-transaction
  - P: { produce: e4 }
    fault: { kind: lost-request, retries: fail }
  - P: commit-transaction
  - P: abort-transaction
  - P: begin-transaction
  - P: { produce: e5 }
  - P: commit-transaction
  - P: begin-transaction
  - P: { produce: e6 }
    fault: { error: CLUSTER_AUTHORIZATION_FAILED }
  - P: abort-transaction
  - P: begin-transaction
