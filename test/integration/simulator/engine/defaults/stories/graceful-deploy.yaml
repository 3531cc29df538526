# A deploy stops the old auto-committing pod gracefully in the middle of a batch, and then starts the new pod.
id: graceful-deploy
databases:
  shop:
    schema: |
      CREATE TABLE handled (event_id text, worker text);
topics:
  orders: { partitions: 1 }
events:
  e1: { topic: orders, value: { event_id: e1 } }
  e2: { topic: orders, value: { event_id: e2 } }
  e3: { topic: orders, value: { event_id: e3 } }
  e4: { topic: orders, value: { event_id: e4 } }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  old:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO handled VALUES (:event_id, 'old')
  new:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO handled VALUES (:event_id, 'new')
steps:
  - publisher: { produce: [e1, e2, e3] }
  - start: old
  - run: old
  - stop: old
  - publisher: { produce: e4 }
  - start: new
  - run: { until: idle }
  - advance: 10s
end:
  tables:
    shop.handled: [[e1, old], [e2, old], [e3, old], [e4, new]]
  offsets:
    billing: { orders: { 0: 4 } }
