id: acks-0-lost
title: The network loses the traffic of a producer with acks=0
teaches: It reports success either way, and never retries.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
actors: { W1: { producer: { acks: "0", retries: 3 } } }
steps:
  - W1: { produce: e1 }
    fault: lost-request
  - W1: { produce: e2 }
    fault: lost-reply
  - W1: { produce: e3 }
    fault: { kind: lost-request, retries: fail }
  - W1: { produce: e4 }
