# A consumer that commits each record dies between the insert and the commit of the second record.
id: crash-between-insert-and-commit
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
      commit offset
steps:
  - publisher: { produce: [e1, e2, e3] }
  - run: A
  - run: A
    fault: { line: 2, kind: crash-before }
  - start: A
  - run: { until: idle }
end:
  tables:
    shop.handled: [[e1], [e2], [e2], [e3]]
  offsets:
    billing: { orders: { 0: 3 } }
