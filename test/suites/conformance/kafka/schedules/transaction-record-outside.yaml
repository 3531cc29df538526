id: transaction-record-outside
title: A record is sent between transactions
teaches: The call fails, and yet the Java client sends the record with the next transaction.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
actors:
  P: { producer: { transactional.id: p } }
steps:
  - P: init-transactions
  - P: { produce: e1 }
  - P: begin-transaction
  - P: { produce: e2 }
  - P: commit-transaction
