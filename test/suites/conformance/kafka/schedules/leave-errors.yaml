id: leave-errors
title: The broker refuses to let members go
teaches: The client closes all the same, and the application does not notice.
topics: { t: { partitions: 1 } }
events: { e1: { topic: t, value: { event_id: e1 } } }
groups:
  g1: { topic: t }
  g2: { topic: t }
  g3: { topic: t }
  g4: { topic: t }
actors:
  C1: { group: g1, subscribe: true }
  C2: { group: g2, subscribe: true }
  C3: { group: g3, subscribe: true }
  C4: { group: g4, subscribe: true }
steps:
  - C1: join
  - C2: join
  - C3: join
  - C4: join
  - advance: 3s
  - C1: leave
    fault: { error: COORDINATOR_LOAD_IN_PROGRESS }
  - C2: leave
    fault: { error: COORDINATOR_NOT_AVAILABLE }
  - C3: leave
    fault: { error: NOT_COORDINATOR }
  - C4: leave
    fault: { error: UNKNOWN_SERVER_ERROR }
