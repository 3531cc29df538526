id: postgres-restart
title: A restart of PostgreSQL rolls back a transaction, and the consumer recovers
databases:
  billing:
    schema: CREATE TABLE payments (event_id text PRIMARY KEY)
topics:
  orders: { partitions: 1, records: [{ value: { event_id: e1 } }] }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      INSERT INTO payments VALUES (:event_id) ON CONFLICT DO NOTHING
      commit offset
actors:
  admin: { database: billing }
invariants:
  - once-per-fact: { table: billing.payments, fact: event_id, topic: orders }
  - drained
steps:
  - admin: BEGIN
  - admin: INSERT INTO payments VALUES ('uncommitted')
  - postgres: down
  - run: billing
  - postgres: starting
  - run: billing
  - postgres: up
  - run: billing
  - admin: COMMIT
    expect: { error: 57P01 }
