id: transaction-errors-init
title: The broker refuses to initialize a producer
teaches: Each error is retried until the call times out, or leaves the producer in an error state.
topics: { t: { partitions: 1 } }
actors:
  P1: { producer: { transactional.id: p1 } }
  P2: { producer: { transactional.id: p2 } }
  P3: { producer: { transactional.id: p3 } }
  P4: { producer: { transactional.id: p4 } }
  P5: { producer: { transactional.id: p5 } }
  P6: { producer: { transactional.id: p6 } }
  P7: { producer: { transactional.id: p7 } }
  P8: { producer: { transactional.id: p8 } }
steps:
  - P1: init-transactions
    fault: { error: CONCURRENT_TRANSACTIONS }
  - advance: 1s
  - P1: begin-transaction
  - P1: init-transactions
  - P2: init-transactions
    fault: { error: COORDINATOR_LOAD_IN_PROGRESS }
  - advance: 1s
  - P2: begin-transaction
  - P2: init-transactions
  - P3: init-transactions
    fault: { error: COORDINATOR_NOT_AVAILABLE }
  - advance: 1s
  - P3: begin-transaction
  - P3: init-transactions
  - P4: init-transactions
    fault: { error: NOT_COORDINATOR }
  - advance: 1s
  - P4: begin-transaction
  - P4: init-transactions
  - P5: init-transactions
    fault: { error: TRANSACTIONAL_ID_AUTHORIZATION_FAILED }
  - advance: 1s
  - P5: begin-transaction
  - P5: init-transactions
  - P6: init-transactions
    fault: { error: UNKNOWN_SERVER_ERROR }
  - advance: 1s
  - P6: begin-transaction
  - P6: init-transactions
  - P7: init-transactions
    fault: { error: CLUSTER_AUTHORIZATION_FAILED }
  - advance: 1s
  - P7: begin-transaction
  - P7: init-transactions
  - P8: init-transactions
    fault: { error: INVALID_TRANSACTION_TIMEOUT }
  - advance: 1s
  - P8: begin-transaction
  - P8: init-transactions
