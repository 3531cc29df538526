id: expiring-inbox
databases:
  shop:
    schema: |
      CREATE TABLE payments (event_id text);
      CREATE TABLE inbox (event_id text PRIMARY KEY, at timestamptz DEFAULT now());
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
      DELETE FROM inbox WHERE at < now() - interval '1 hour'
      BEGIN
      INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
      if row
        INSERT INTO payments VALUES (:event_id)
      end
      COMMIT
      commit offset
invariants:
  - once-per-fact: { table: shop.payments, fact: event_id, topic: orders }
  - drained
survives: [pauses]
steps:
  - run: { process: billing, until: idle }
