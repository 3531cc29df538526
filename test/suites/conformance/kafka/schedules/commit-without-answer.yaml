id: commit-without-answer
title: The answer to a commit is lost
teaches: The client sees a timeout, whether the offset is committed or not.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
groups: { g: { topic: t, reset: earliest } }
actors: { C1: { group: g }, C2: { group: g } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - C1: fetch
  - C1: { commit-offset: { partition: 0, offset: 1 } }
    fault: { kind: lost-reply, retries: fail }
  - C2: fetch
  - C1: { commit-offset: { partition: 0, offset: 2 } }
    fault: { kind: lost-request, retries: fail }
