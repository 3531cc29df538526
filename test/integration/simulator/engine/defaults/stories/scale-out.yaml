# A second auto-committing instance joins a group on a topic with two partitions, and the two share the new records.
# Chance decides which member gets which partition, and the order across partitions; the expectation only counts each member's records.
id: scale-out
databases:
  shop:
    schema: |
      CREATE TABLE handled (event_id text);
      CREATE TABLE workload (worker text);
topics:
  orders: { partitions: 2 }
events:
  e1: { topic: orders, partition: 0, value: { event_id: e1 } }
  e2: { topic: orders, partition: 1, value: { event_id: e2 } }
  e3: { topic: orders, partition: 0, value: { event_id: e3 } }
  e4: { topic: orders, partition: 1, value: { event_id: e4 } }
  e5: { topic: orders, partition: 0, value: { event_id: e5 } }
  e6: { topic: orders, partition: 1, value: { event_id: e6 } }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  A:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO handled VALUES (:event_id)
      INSERT INTO workload VALUES ('A')
  B:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO handled VALUES (:event_id)
      INSERT INTO workload VALUES ('B')
steps:
  - publisher: { produce: [e1, e2] }
  - run: A
    times: 2
  - start: B
  - publisher: { produce: [e3, e4, e5, e6] }
  - run: { until: idle }
  - advance: 10s
end:
  tables:
    shop.handled: [[e1], [e2], [e3], [e4], [e5], [e6]]
    shop.workload: [[A], [A], [A], [A], [B], [B]]
  offsets:
    billing: { orders: { 0: 3, 1: 3 } }
