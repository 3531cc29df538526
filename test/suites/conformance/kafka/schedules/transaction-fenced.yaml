id: transaction-fenced
title: A new producer takes the transactional id
teaches: The open transaction is aborted, and the old producer learns of it from its next request.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
  e5: { topic: t, value: { event_id: e5 } }
  e6: { topic: t, value: { event_id: e6 } }
  e7: { topic: t, value: { event_id: e7 } }
groups:
  g: { topic: t, reset: earliest }
actors:
  A: { producer: { transactional.id: a } }
  A2: { producer: { transactional.id: a } }
  B: { producer: { transactional.id: b } }
  B2: { producer: { transactional.id: b } }
  C: { group: g, producer: { transactional.id: c } }
  C2: { producer: { transactional.id: c } }
  D: { producer: { transactional.id: d } }
  D2: { producer: { transactional.id: d } }
steps:
  - A: init-transactions
  - A: begin-transaction
  - A: { produce: e1 }
  - A2: init-transactions
  - A: { produce: e2 }
  - A: { produce: e2 }
  - A: commit-transaction
  - A: abort-transaction
  - A: begin-transaction
  - B: init-transactions
  - B: begin-transaction
  - B: { produce: e3 }
  - B2: init-transactions
  - B: commit-transaction
  - B: abort-transaction
  - B: { produce: e4 }
  - B: init-transactions
  - C: init-transactions
  - C: begin-transaction
  - C: { produce: e5 }
  - C2: init-transactions
  - C: { send-offsets: { partition: 0, offset: 1 } }
  - C: abort-transaction
  - D: init-transactions
  - D: begin-transaction
  - D: { produce: e6 }
  - D2: init-transactions
  - D: abort-transaction
  - A2: begin-transaction
  - A2: { produce: e7 }
  - A2: commit-transaction
