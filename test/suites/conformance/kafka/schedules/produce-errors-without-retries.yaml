id: produce-errors-without-retries
title: The broker refuses records of a client that does not try again
teaches: The application sees the error of the broker.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
actors:
  W1: { producer: { retries: 0 } }
  W2: { producer: { retries: 0 } }
  W3: { producer: { retries: 0 } }
  W4: { producer: { retries: 0 } }
  W5: { producer: { retries: 0 } }
  W6: { producer: { retries: 0 } }
  W7: { producer: { retries: 0 } }
  W8: { producer: { retries: 0 } }
  W9: { producer: { retries: 0 } }
  W10: { producer: { retries: 0 } }
  W11: { producer: { retries: 0 } }
  W12: { producer: { retries: 0 } }
  W13: { producer: { retries: 0 } }
  W14: { producer: { retries: 0 } }
steps:
  - W1: { produce: e1 }
    fault: { error: CLUSTER_AUTHORIZATION_FAILED }
  - W2: { produce: e1 }
    fault: { error: CORRUPT_MESSAGE }
  - W3: { produce: e1 }
    fault: { error: INVALID_RECORD }
  - W4: { produce: e1 }
    fault: { error: INVALID_TIMESTAMP }
  - W5: { produce: e1 }
    fault: { error: KAFKA_STORAGE_ERROR }
  - W6: { produce: e1 }
    fault: { error: LEADER_NOT_AVAILABLE }
  - W7: { produce: e1 }
    fault: { error: MESSAGE_TOO_LARGE }
  - W8: { produce: e1 }
    fault: { error: NOT_ENOUGH_REPLICAS }
  - W9: { produce: e1 }
    fault: { error: NOT_LEADER_OR_FOLLOWER }
  - W10: { produce: e1 }
    fault: { error: POLICY_VIOLATION }
  - W11: { produce: e1 }
    fault: { error: RECORD_LIST_TOO_LARGE }
  - W12: { produce: e1 }
    fault: { error: TOPIC_AUTHORIZATION_FAILED }
  - W13: { produce: e1 }
    fault: { error: UNKNOWN_SERVER_ERROR }
  - W14: { produce: e1 }
    fault: { error: UNKNOWN_TOPIC_OR_PARTITION }
  - W1: { produce: e1 }
