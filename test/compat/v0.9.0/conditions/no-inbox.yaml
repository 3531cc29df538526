id: no-inbox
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
    code: |
      INSERT INTO payments VALUES (:event_id)
      commit offset
invariants:
  - once-per-fact: { table: shop.payments, fact: event_id, topic: orders }
  - drained
survives: [duplicates, races]
steps:
  - run: { process: billing, until: idle }
