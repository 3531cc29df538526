# A consumer sends a record that the database rejects to a dead-letter topic, commits it, and goes on.
id: dead-letter
databases:
  shop:
    schema: |
      CREATE TABLE payments (event_id text, amount integer CHECK (amount > 0));
topics:
  orders: { partitions: 1 }
  orders-dlq: { partitions: 1 }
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
      commit offset
      on bad data
        send to orders-dlq
        commit offset
steps:
  - publisher: { produce: [e1, e2, e3] }
  - run: { until: idle }
end:
  tables:
    shop.payments: [[e1, 100], [e3, 300]]
  offsets:
    billing: { orders: { 0: 3 } }
  log:
    orders: { 0: [e1, e2, e3] }
    orders-dlq: { 0: [e2] }
