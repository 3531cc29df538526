# A challenge that is quick to grade.
id: ledger
databases:
  billing:
    schema: |
      CREATE TABLE payments (event_id text PRIMARY KEY, amount integer);
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  billing: { program: handler, database: billing, group: billing, code: commit offset }
invariants:
  - once-per-fact: { table: billing.payments, fact: [event_id, amount], topic: orders }
  - drained
events:
  order: { topic: orders, value: { event_id: order-1, amount: 5 } }
steps:
  - shop: { produce: order }
  - run: billing
challenge:
  goal: Store each payment once.
  solution:
    schema:
      billing:
    code:
      billing: |
        INSERT INTO payments VALUES (:event_id, :amount) ON CONFLICT DO NOTHING
        commit offset
