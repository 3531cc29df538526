id: hidden-code
title: The student owns the tables, and only one of their users
teaches: Hidden code depends on the student's schema.
challenge:
  goal: Mark each payment as seen.
  faults: [error]
  solution:
    schema: { billing: null }
    code: { auditor: UPDATE payments SET seen = true WHERE NOT seen }
databases:
  billing:
    schema: |
      CREATE TABLE payments (event_id text PRIMARY KEY, amount integer, seen boolean DEFAULT false);
      CREATE TABLE failures (event_id text);
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      INSERT INTO payments (event_id, amount) VALUES (:event_id, :amount) ON CONFLICT DO NOTHING
      commit offset
      on any error
        INSERT INTO failures VALUES (:event_id)
        fail
  auditor: { program: poller, database: billing, code: SELECT 1 }
invariants:
  - { name: seen, when: eventually, sql: SELECT 1 FROM payments WHERE NOT seen, message: A payment is not seen. }
  - drained
steps:
  - shop: { produce: { topic: orders, value: { event_id: order-1, amount: 5 } } }
  - run: billing
  - run: auditor
end: { violates: [seen] }
