# An auto-committing consumer retries a record that the database always rejects, until the operator stops it.
id: poison-record
databases:
  shop:
    schema: |
      CREATE TABLE payments (event_id text, amount integer CHECK (amount > 0));
topics:
  orders: { partitions: 1 }
events:
  e1: { topic: orders, value: { event_id: e1, amount: 100 } }
  e2: { topic: orders, value: { event_id: e2, amount: -5 } }
  e3: { topic: orders, value: { event_id: e3, amount: 300 } }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  A:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO payments VALUES (:event_id, :amount)
steps:
  - publisher: { produce: [e1, e2, e3] }
  - run: A
    times: 5
  - stop: A
end:
  tables:
    shop.payments: [[e1, 100]]
  offsets:
    billing: { orders: { 0: 1 } }
