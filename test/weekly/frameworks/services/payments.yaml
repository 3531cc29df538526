id: payments
databases:
  shop:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE payments (id serial PRIMARY KEY, event_id text NOT NULL);
topics:
  orders: { partitions: 1, records: [{ value: { event_id: e1 } }] }
groups:
  # NestJS appends `-server` to the name that it is given.
  billing-server: { topic: orders, reset: earliest }
processes:
  billing: { program: handler, database: shop, group: billing-server }
invariants:
  - once-per-fact: { table: shop.payments, fact: event_id }
  - name: order-paid
    database: shop
    sql: SELECT 'e1' EXCEPT SELECT event_id FROM payments
    message: The order was never paid.
    when: eventually
  - drained
steps:
  - run: { process: billing, until: idle }
