id: transaction-offsets-without-answer
title: The offsets of a transaction get no answer
teaches: The client sends them again before its next request, so the commit includes them.
topics: { t: { partitions: 1 } }
groups:
  g: { topic: t, reset: earliest }
  h: { topic: t, reset: earliest }
actors:
  P: { group: g, producer: { transactional.id: p } }
  Q: { group: h, producer: { transactional.id: q } }
steps:
  - P: init-transactions
  - P: begin-transaction
  - P: { send-offsets: { partition: 0, offset: 1 } }
    fault: { kind: lost-request, retries: fail }
  - P: commit-transaction
  - Q: init-transactions
  - Q: begin-transaction
  - Q: { send-offsets: { partition: 0, offset: 1 } }
    fault: { kind: lost-reply, retries: fail }
  - Q: abort-transaction
