id: poll-without-answer
title: Requests of a poll or their answers are lost
teaches: The client asks again in a later poll, and the application does not notice.
topics: { t: { partitions: 1 } }
events: { e1: { topic: t, value: { event_id: e1 } } }
groups: { g1: { topic: t, reset: earliest }, g2: { topic: t, reset: earliest } }
actors:
  C1: { group: g1, subscribe: true }
  C2: { group: g2 }
steps:
  - publisher: { produce: e1 }
  - C1: join
    fault: lost-request
  - advance: 5s
  - C1: fetch
  - C2: fetch
    fault: lost-request
  - C2: fetch
    fault: lost-reply
  - C2: fetch
