id: commit-errors-member
title: The broker refuses the commits of members
teaches: Only UNKNOWN_MEMBER_ID puts the client out of its group, until it polls again.
topics: { t: { partitions: 1 } }
events: { e1: { topic: t, value: { event_id: e1 } } }
groups:
  g1: { topic: t, reset: earliest }
  g2: { topic: t, reset: earliest }
  g3: { topic: t, reset: earliest }
  g4: { topic: t, reset: earliest }
  g5: { topic: t, reset: earliest }
  g6: { topic: t, reset: earliest }
  g7: { topic: t, reset: earliest }
  g8: { topic: t, reset: earliest }
actors:
  C1: { group: g1, subscribe: true }
  C2: { group: g2, subscribe: true }
  C3: { group: g3, subscribe: true }
  C4: { group: g4, subscribe: true }
  C5: { group: g5, subscribe: true }
  C6: { group: g6, subscribe: true }
  C7: { group: g7, subscribe: true }
  C8: { group: g8, subscribe: true }
steps:
  - publisher: { produce: e1 }
  - C1: join
  - C2: join
  - C3: join
  - C4: join
  - C5: join
  - C6: join
  - C7: join
  - C8: join
  - advance: 3s
  - C1: fetch
  - C2: fetch
  - C3: fetch
  - C4: fetch
  - C5: fetch
  - C6: fetch
  - C7: fetch
  - C8: fetch
  - C1: { commit-offset: { partition: 0, offset: 1 } }
    fault: { error: COORDINATOR_LOAD_IN_PROGRESS }
  - C2: { commit-offset: { partition: 0, offset: 1 } }
    fault: { error: COORDINATOR_NOT_AVAILABLE }
  - C3: { commit-offset: { partition: 0, offset: 1 } }
    fault: { error: GROUP_AUTHORIZATION_FAILED }
  - C4: { commit-offset: { partition: 0, offset: 1 } }
    fault: { error: NOT_COORDINATOR }
  - C5: { commit-offset: { partition: 0, offset: 1 } }
    fault: { error: OFFSET_METADATA_TOO_LARGE }
  - C6: { commit-offset: { partition: 0, offset: 1 } }
    fault: { error: TOPIC_AUTHORIZATION_FAILED }
  - C7: { commit-offset: { partition: 0, offset: 1 } }
    fault: { error: UNKNOWN_MEMBER_ID }
  - C8: { commit-offset: { partition: 0, offset: 1 } }
    fault: { error: UNKNOWN_SERVER_ERROR }
  - C1: { commit-offset: { partition: 0, offset: 1 } }
  - C2: { commit-offset: { partition: 0, offset: 1 } }
  - C3: { commit-offset: { partition: 0, offset: 1 } }
  - C4: { commit-offset: { partition: 0, offset: 1 } }
  - C5: { commit-offset: { partition: 0, offset: 1 } }
  - C6: { commit-offset: { partition: 0, offset: 1 } }
  - C7: { commit-offset: { partition: 0, offset: 1 } }
  - C8: { commit-offset: { partition: 0, offset: 1 } }
  - C7: fetch
  - advance: 4s
  - C7: fetch
