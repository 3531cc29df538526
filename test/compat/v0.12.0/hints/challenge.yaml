id: pay-once-again
title: Pay once after a replay
challenge:
  goal: Pay every order exactly once, even if Kafka delivers all records again.
  hints:
    - What remains after a crash between the two INSERTs?
    - Both rows must be committed together.
  solution:
    code:
      billing: |
        BEGIN
        INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
        if row
          INSERT INTO payments VALUES (:event_id, :customer, :amount)
        end
        COMMIT
        commit offset
databases:
  billing:
    schema: |
      CREATE TABLE payments (event_id text, customer text, amount integer);
      CREATE TABLE inbox (event_id text PRIMARY KEY);
topics:
  orders: { partitions: 1 }
events:
  order-1: { topic: orders, value: { event_id: order-1, customer: Anna, amount: 500 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
processes:
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      INSERT INTO payments VALUES (:event_id, :customer, :amount)
      commit offset
invariants:
  - once-per-fact: { table: billing.payments, fact: event_id, topic: orders }
  - drained
survives: all
steps:
  - shop: { produce: order-1 }
  - run: billing
