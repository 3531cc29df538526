# An analytics team adds its own group, from the earliest offset, to a topic that billing already reads.
id: second-group
databases:
  shop:
    schema: |
      CREATE TABLE handled (event_id text);
      CREATE TABLE stats (event_id text);
topics:
  orders: { partitions: 1 }
events:
  e1: { topic: orders, value: { event_id: e1 } }
  e2: { topic: orders, value: { event_id: e2 } }
  e3: { topic: orders, value: { event_id: e3 } }
groups:
  billing: { topic: orders, reset: earliest }
  analytics: { topic: orders, reset: earliest }
processes:
  A:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO handled VALUES (:event_id)
      commit offset
  B:
    program: handler
    database: shop
    group: analytics
    code: |
      INSERT INTO stats VALUES (:event_id)
steps:
  - publisher: { produce: [e1, e2] }
  - run: { until: idle }
  - start: B
  - publisher: { produce: e3 }
  - run: { until: idle }
  - advance: 10s
end:
  tables:
    shop.handled: [[e1], [e2], [e3]]
    shop.stats: [[e1], [e2], [e3]]
  offsets:
    billing: { orders: { 0: 3 } }
    analytics: { orders: { 0: 3 } }
