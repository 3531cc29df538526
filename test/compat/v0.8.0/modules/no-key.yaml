id: no-key
databases:
  shop:
    schema: CREATE TABLE stored (event_id text)
topics:
  orders: { partitions: 1, records: [{ value: { event_id: e1 } }, { value: { event_id: e2 } }] }
groups:
  sink: { topic: orders, reset: earliest }
processes:
  sink: { program: handler, database: shop, group: sink }
invariants:
  - once-per-fact: { table: shop.stored, fact: event_id, topic: orders }
steps:
  - run: { process: sink, until: idle }
