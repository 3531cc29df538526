# An auto-committing consumer handles two records, sits idle for half a minute, is killed, and is restarted.
id: crash-when-idle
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
  - publisher: { produce: [e1, e2] }
  - run: A
    times: 2
  - advance: 30s
  - crash: A
  - publisher: { produce: e3 }
  - start: A
  - run: { until: idle }
end:
  tables:
    shop.handled: [[e1], [e2], [e3]]
