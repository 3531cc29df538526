id: retries-in-transaction
title: A transactional producer retries
teaches: The transaction commits, with each record once.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
actors: { W1: { producer: { retries: 3, transactional.id: tx } } }
steps:
  - W1: init-transactions
  - W1: begin-transaction
  - W1: { produce: e1 }
    fault: lost-reply
  - W1: { produce: e2 }
    fault: lost-request
  - W1: commit-transaction
