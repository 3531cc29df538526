# A service that forwards orders to a second topic dies between a send and its commit, and another service reads that topic.
id: forwarder-crash
databases:
  shop:
    schema: |
      CREATE TABLE forwarded (event_id text);
      CREATE TABLE handled (event_id text);
topics:
  orders: { partitions: 1 }
  shipments: { partitions: 1 }
events:
  e1: { topic: orders, value: { event_id: e1 } }
  e2: { topic: orders, value: { event_id: e2 } }
  e3: { topic: orders, value: { event_id: e3 } }
groups:
  forwarder: { topic: orders, reset: earliest }
  shipping: { topic: shipments, reset: earliest }
processes:
  F:
    program: handler
    database: shop
    group: forwarder
    code: |
      INSERT INTO forwarded VALUES (:event_id)
      send to shipments
      commit offset
  D:
    program: handler
    database: shop
    group: shipping
    code: |
      INSERT INTO handled VALUES (:event_id)
steps:
  - publisher: { produce: [e1, e2, e3] }
  - run: F
  - run: F
    fault: { line: 3, kind: crash-before }
  - start: F
  - run: { until: idle }
end:
  tables:
    shop.forwarded: [[e1], [e2], [e2], [e3]]
    shop.handled: [[e1], [e2], [e2], [e3]]
  log:
    orders: { 0: [e1, e2, e3] }
    shipments: { 0: [e1, e2, e2, e3] }
