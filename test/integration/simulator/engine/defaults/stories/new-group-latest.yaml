# A new group with the default reset starts on a topic with history, and later a record arrives while it is being redeployed.
id: new-group-latest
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
  e4: { topic: orders, value: { event_id: e4 } }
groups:
  billing: { topic: orders, reset: latest }
processes:
  A:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO handled VALUES (:event_id)
steps:
  - publisher: { produce: [e1, e2] }
  - start: A
  - publisher: { produce: e3 }
  - run: { until: idle }
  - stop: A
  - publisher: { produce: e4 }
  - start: A
  - run: { until: idle }
end:
  tables:
    shop.handled: [[e3], [e4]]
