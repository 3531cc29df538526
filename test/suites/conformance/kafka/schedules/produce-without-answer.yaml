id: produce-without-answer
title: The answer to a send is lost
teaches: The client sees a timeout, whether the record is in the log or not.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
actors: { W1: { producer: { acks: all } }, W2: { producer: { retries: 0 } } }
steps:
  - W1: { produce: e1 }
    fault: { kind: lost-reply, retries: fail }
  - W1: { produce: e2 }
    fault: { kind: lost-request, retries: fail }
  - W2: { produce: e3 }
    fault: { kind: lost-reply, retries: fail }
  - W1: { produce: e1 }
