id: produce-errors
title: The broker refuses records
teaches: The client tries again where that may help, until delivery.timeout.ms is over.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
actors:
  W1: { producer: { acks: all } }
  W2: { producer: { acks: all } }
  W3: { producer: { acks: all } }
  W4: { producer: { acks: all } }
  W5: { producer: { acks: all } }
  W6: { producer: { acks: all } }
  W7: { producer: { acks: all } }
  W8: { producer: { acks: all } }
  W9: { producer: { acks: all } }
  W10: { producer: { acks: all } }
  W11: { producer: { acks: all } }
  W12: { producer: { acks: all } }
  W13: { producer: { acks: all } }
  W14: { producer: { acks: all } }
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
