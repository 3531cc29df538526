id: failing-programs
title: Records that no program understands
teaches: What a program says of a record that it cannot read stands beside its outcome.

databases:
  history: { schema: history }
  billing: { schema: billing }
  inventory: { schema: inventory }
topics:
  tickets: { partitions: 1 }
  orders: { partitions: 1 }
groups:
  history: { topic: tickets, reset: earliest }
  billing: { topic: orders, reset: earliest }
  inventory: { topic: orders, reset: earliest }
processes:
  history: { program: history, group: history, database: history }
  billing: { program: billing, group: billing, database: billing }
  inventory: { program: inventory, group: inventory, database: inventory }
invariants: [drained]

steps:
  - publisher: { produce: { topic: tickets, value: junk } }
  - publisher: { produce: { topic: tickets, value: { event_id: e1, ticket_id: ticket-42 } } }
  - publisher: { produce: { topic: orders, value: { order_id: order-1 } } }
  - publisher: { produce: { topic: orders, value: { event_id: e1 } } }
  - publisher: { produce: { topic: orders, value: { event_id: e2, product_id: tea, quantity: 0 } } }
  - publisher: { produce: { topic: orders, value: { event_id: e3, product_id: tea, quantity: 1 } } }
  - run: { process: history, until: idle }
  - run: { process: billing, until: idle }
  - run: { process: inventory, until: idle }
