id: join-errors
title: The broker refuses members
teaches: The client tries again where that may help, and the application does not notice.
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
actors:
  C1: { group: g1, subscribe: true }
  C2: { group: g2, subscribe: true }
  C3: { group: g3, subscribe: true }
  C4: { group: g4, subscribe: true }
  C5: { group: g5, subscribe: true }
  C6: { group: g6, subscribe: true }
  C7: { group: g7, subscribe: true }
steps:
  - publisher: { produce: e1 }
  - C1: join
    fault: { error: COORDINATOR_LOAD_IN_PROGRESS }
  - C2: join
    fault: { error: COORDINATOR_NOT_AVAILABLE }
  - C3: join
    fault: { error: GROUP_AUTHORIZATION_FAILED }
  - C4: join
    fault: { error: GROUP_MAX_SIZE_REACHED }
  - C5: join
    fault: { error: INVALID_SESSION_TIMEOUT }
  - C6: join
    fault: { error: NOT_COORDINATOR }
  - C7: join
    fault: { error: UNKNOWN_SERVER_ERROR }
  - advance: 4s
  - C1: fetch
  - C2: fetch
  - C3: fetch
  - C4: fetch
  - C5: fetch
  - C6: fetch
  - C7: fetch
  - advance: 4s
