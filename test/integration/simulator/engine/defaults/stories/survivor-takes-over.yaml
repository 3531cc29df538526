# One of two instances dies for good, and after its session expires the survivor handles both partitions.
# Chance decides which member gets which partition, and the order across partitions; the expectation only counts each member's records.
id: survivor-takes-over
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
      commit offset
  B:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO handled VALUES (:event_id)
      INSERT INTO workload VALUES ('B')
      commit offset
steps:
  - publisher: { produce: [e1, e2] }
  - run: A
  - run: B
  - crash: A
  - publisher: { produce: [e3, e4] }
  - run: B
  - advance: 1m
  - run: B
end:
  tables:
    shop.handled: [[e1], [e2], [e3], [e4]]
    shop.workload: [[A], [B], [B], [B]]
  offsets:
    billing: { orders: { 0: 2, 1: 2 } }
