id: retries-fail
title: The retries of a producer fail too
teaches: The application gets a timeout. Its own resend is a new record.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
actors:
  W1: { producer: { retries: 1, enable.idempotence: true } }
  W2: { producer: { retries: 1, enable.idempotence: false } }
  W3: { producer: { retries: 0 } }
steps:
  - W1: { produce: e1 }
    fault: { kind: lost-reply, retries: fail }
  - W1: { produce: e1 }
  - W2: { produce: e2 }
    fault: { kind: lost-request, retries: fail }
  - W3: { produce: e3 }
    fault: lost-request
