id: payments
databases:
  shop:
    schema: CREATE TABLE payments (event_id text)
topics:
  orders: { partitions: 1, records: [{ value: { event_id: e1 } }, { value: { event_id: e2 } }] }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  billing:
    program: handler
    database: shop
    group: billing
invariants:
  - once-per-fact: { table: shop.payments, fact: event_id, topic: orders }
  - drained
steps:
  - run: { process: billing, until: idle }
