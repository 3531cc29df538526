id: transaction-open
title: An open transaction holds the partition back
teaches: read_committed ends at its first record, whoever wrote the later ones, and so does the reset to latest.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
  e5: { topic: t, value: { event_id: e5 } }
groups:
  l: { topic: t, reset: latest }
  r: { topic: t, reset: earliest }
actors:
  P: { producer: { transactional.id: p } }
  Q: { producer: { transactional.id: q } }
  R: { group: r, consumer: { isolation.level: read_committed } }
  L: { group: l, consumer: { isolation.level: read_committed } }
steps:
  - publisher: { produce: e1 }
  - P: init-transactions
  - Q: init-transactions
  - P: begin-transaction
  - P: { produce: e2 }
  - Q: begin-transaction
  - Q: { produce: e3 }
  - Q: commit-transaction
  - publisher: { produce: e4 }
  - R: fetch
  - R: fetch
  - L: fetch
  - Q: begin-transaction
  - Q: { produce: e5 }
  - P: abort-transaction
  - R: fetch
  - L: fetch
