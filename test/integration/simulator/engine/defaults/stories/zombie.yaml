# An auto-committing consumer freezes for a minute in the middle of a batch, a second instance takes over, and the first one thaws.
id: zombie
databases:
  shop:
    schema: |
      CREATE TABLE handled (event_id text, worker text);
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
      INSERT INTO handled VALUES (:event_id, 'A')
  B:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO handled VALUES (:event_id, 'B')
steps:
  - publisher: { produce: [e1, e2, e3] }
  - start: A
  - run: A
  - freeze: A
  - start: B
  - advance: 1m
  - run: B
    times: 3
  - thaw: A
  - run: { until: idle }
  - advance: 10s
end:
  tables:
    shop.handled: [[e1, A], [e1, B], [e2, A], [e2, B], [e3, A], [e3, B]]
  offsets:
    billing: { orders: { 0: 3 } }
