# The team stops its auto-committing consumer, rewinds the group to offset 1, and starts the consumer again.
id: replay
databases:
  shop:
    schema: |
      CREATE TABLE handled (event_id text);
topics:
  orders: { partitions: 1 }
events:
  e1: { topic: orders, value: { event_id: e1 } }
  e2: { topic: orders, value: { event_id: e2 } }
  e3: { topic: orders, value: { event_id: e3 } }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  A:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO handled VALUES (:event_id)
steps:
  - publisher: { produce: [e1, e2, e3] }
  - run: { until: idle }
  - stop: A
  - reset-offsets: { group: billing, to: 1 }
  - start: A
  - run: { until: idle }
  - advance: 10s
end:
  tables:
    shop.handled: [[e1], [e2], [e2], [e3], [e3]]
  offsets:
    billing: { orders: { 0: 3 } }
