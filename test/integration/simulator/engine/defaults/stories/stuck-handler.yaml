# A handler hangs for six minutes before its commit, the operator starts a second instance, and then the first one wakes up.
id: stuck-handler
databases:
  shop:
    schema: |
      CREATE TABLE handled (event_id text, worker text);
topics:
  orders: { partitions: 1 }
events:
  e1: { topic: orders, value: { event_id: e1 } }
  e2: { topic: orders, value: { event_id: e2 } }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  A:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO handled VALUES (:event_id, 'A')
      commit offset
  B:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO handled VALUES (:event_id, 'B')
      commit offset
steps:
  - publisher: { produce: [e1, e2] }
  - start: A
  - run: A
    until: { line: 2 }
  - advance: 6m
  - start: B
  - run: B
    times: 2
  - run: A
  - run: { until: idle }
end:
  tables:
    shop.handled: [[e1, A], [e1, B], [e2, A], [e2, B]]
  offsets:
    billing: { orders: { 0: 2 } }
