# On a flaky network, a producer loses the acknowledgement of one send and the request of the next.
id: flaky-producer-network
databases:
  shop:
    schema: |
      CREATE TABLE accepted (event_id text);
      CREATE TABLE confirmed (event_id text);
      CREATE TABLE handled (event_id text);
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  api:
    program: endpoint
    database: shop
    code: |
      INSERT INTO accepted VALUES (:event_id)
      send to orders
      INSERT INTO confirmed VALUES (:event_id)
      respond 201
  A:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO handled VALUES (:event_id)
steps:
  - run: api
    request: { event_id: e1 }
  - run: api
    request: { event_id: e2 }
    fault: { line: 2, kind: lost-reply }
  - run: api
    request: { event_id: e3 }
    fault: { line: 2, kind: lost-request }
  - run: { until: idle }
end:
  tables:
    shop.accepted: [[e1], [e2], [e3]]
    shop.confirmed: [[e1], [e2], [e3]]
    shop.handled: [[e1], [e2], [e3]]
  log:
    orders: { 0: [e1, e2, e3] }
