# An auto-committing consumer needs 110 seconds for each record of a backlog of three, and is fast again afterwards.
id: slow-batch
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
  - start: A
  - run: A
    until: { line: 1 }
  - advance: 110s
  - run: A
  - run: A
    until: { line: 1 }
  - advance: 110s
  - run: A
  - run: A
    until: { line: 1 }
  - advance: 110s
  - run: A
  - run: { until: idle }
  - advance: 10s
end:
  tables:
    shop.handled: [[e1], [e1], [e2], [e2], [e3], [e3]]
  offsets:
    billing: { orders: { 0: 3 } }
