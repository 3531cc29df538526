# The broker is down for half a minute, during which an API sends an order; an auto-committing consumer stays up.
# The send during the outage keeps waiting in api while the next steps go on.
# On a real broker, the send fails if the restart takes over a minute. The final offset varies, and is left out.
id: short-outage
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
  - run: A
  - broker: down
  - run: api
    request: { event_id: e2 }
  - advance: 30s
  - broker: up
  - run: { until: idle }
  - run: api
    request: { event_id: e3 }
  - run: { until: idle }
end:
  tables:
    shop.accepted: [[e1], [e2], [e3]]
    shop.confirmed: [[e1], [e2], [e3]]
    shop.handled: [[e1], [e2], [e3]]
  log:
    orders: { 0: [e1, e2, e3] }
