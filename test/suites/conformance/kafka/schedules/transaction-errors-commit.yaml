id: transaction-errors-commit
title: The broker refuses to commit a transaction
teaches: Each error is retried until the call times out, or leaves the producer in an error state.
topics: { t: { partitions: 1 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  P1: { group: g, producer: { transactional.id: p1 } }
  P2: { group: g, producer: { transactional.id: p2 } }
  P3: { group: g, producer: { transactional.id: p3 } }
  P4: { group: g, producer: { transactional.id: p4 } }
  P5: { group: g, producer: { transactional.id: p5 } }
  P6: { group: g, producer: { transactional.id: p6 } }
  P7: { group: g, producer: { transactional.id: p7 } }
steps:
  - P1: init-transactions
  - P1: begin-transaction
  - P1: { send-offsets: { partition: 0, offset: 1 } }
  - P1: commit-transaction
    fault: { error: CONCURRENT_TRANSACTIONS }
  - P1: abort-transaction
  - P1: commit-transaction
  - P2: init-transactions
  - P2: begin-transaction
  - P2: { send-offsets: { partition: 0, offset: 1 } }
  - P2: commit-transaction
    fault: { error: COORDINATOR_LOAD_IN_PROGRESS }
  - P2: abort-transaction
  - P2: commit-transaction
  - P3: init-transactions
  - P3: begin-transaction
  - P3: { send-offsets: { partition: 0, offset: 1 } }
  - P3: commit-transaction
    fault: { error: COORDINATOR_NOT_AVAILABLE }
  - P3: abort-transaction
  - P3: commit-transaction
  - P4: init-transactions
  - P4: begin-transaction
  - P4: { send-offsets: { partition: 0, offset: 1 } }
  - P4: commit-transaction
    fault: { error: NOT_COORDINATOR }
  - P4: abort-transaction
  - P4: commit-transaction
  - P5: init-transactions
  - P5: begin-transaction
  - P5: { send-offsets: { partition: 0, offset: 1 } }
  - P5: commit-transaction
    fault: { error: TRANSACTIONAL_ID_AUTHORIZATION_FAILED }
  - P5: abort-transaction
  - P5: commit-transaction
  - P6: init-transactions
  - P6: begin-transaction
  - P6: { send-offsets: { partition: 0, offset: 1 } }
  - P6: commit-transaction
    fault: { error: UNKNOWN_SERVER_ERROR }
  - P6: abort-transaction
  - P6: commit-transaction
  - P7: init-transactions
  - P7: begin-transaction
  - P7: { send-offsets: { partition: 0, offset: 1 } }
  - P7: commit-transaction
    fault: { error: TRANSACTION_ABORTABLE }
  - P7: abort-transaction
  - P7: commit-transaction
