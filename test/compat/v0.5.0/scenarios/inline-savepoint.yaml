id: inline-savepoint
title: An error section rolls back to a savepoint
databases:
  billing:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE payments (event_id text, amount numeric(8, 2) CHECK (amount > 0));
      CREATE TABLE bad_orders (event_id text, payload text);
    roles: { effect: payments }
topics:
  orders: { partitions: 1 }
events:
  good: { topic: orders, value: { event_id: order-1, amount: 500 } }
  bad: { topic: orders, value: { event_id: order-2, amount: -1 } }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      BEGIN
      INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
      SAVEPOINT payment
      if row
        INSERT INTO payments VALUES (:event_id, :amount)
      end
      COMMIT
      commit offset
      on bad data
      ROLLBACK TO SAVEPOINT payment
      INSERT INTO bad_orders VALUES (:event_id, :value)
      COMMIT
      commit offset
invariants: [one-row-per-event]
steps:
  - shop: { produce: bad }
  - shop: { produce: good }
  - run: billing
  - run: billing
    fault: { commit: lost-reply }
  - run: billing
