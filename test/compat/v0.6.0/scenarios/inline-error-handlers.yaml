id: inline-error-handlers
title: Each error reaches its own handler, and a custom invariant is violated
databases:
  billing:
    schema: |
      CREATE TABLE customers (name text PRIMARY KEY);
      CREATE TABLE payments (event_id text PRIMARY KEY, customer text REFERENCES customers, amount integer CHECK (amount > 0));
      CREATE TABLE parked (position integer, reason text);
      INSERT INTO customers VALUES ('Anna');
topics:
  orders: { partitions: 1 }
events:
  paid: { topic: orders, value: { event_id: order-1, customer: Anna, amount: 500 } }
  negative: { topic: orders, value: { event_id: order-2, customer: Anna, amount: -1 } }
  stranger: { topic: orders, value: { event_id: order-4, customer: Boris, amount: 300 } }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      BEGIN
      INSERT INTO payments VALUES (:event_id, :customer, :amount)
      COMMIT
      commit offset
      on duplicate
        commit offset
      on bad data
        INSERT INTO parked VALUES (:offset, 'bad data')
        commit offset
      on any error
        INSERT INTO parked VALUES (:offset, 'other')
        commit offset
invariants:
  - drained
  - name: only-bad-data-is-parked
    sql: SELECT position FROM parked WHERE reason <> 'bad data'
    message: A valid order was parked.
steps:
  - shop: { produce: paid }
  - shop: { produce: paid }
  - shop: { produce: negative }
  - shop: { produce: stranger }
  - run: billing
  - run: billing
  - run: billing
  - run: billing
end: { violates: [only-bad-data-is-parked] }
