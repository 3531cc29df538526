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
    fault: lost-reply
  - W1: { produce: e2 }
    fault: lost-request
  - W2: { produce: e3 }
    fault: lost-reply
  - W1: { produce: e1 }
