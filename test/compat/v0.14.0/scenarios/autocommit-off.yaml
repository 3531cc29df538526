# Real Kafka 4.4: (Java client, default settings, subscribe) auto-commit stores offset 2; no duplicates.
id: autocommit-off
databases: { shop: { schema: "CREATE TABLE seen (who text, event_id text)" } }
topics: { orders: { partitions: 1, records: [{partition: 0, value: {event_id: a}, count: 2}] } }
groups: { g: { topic: orders, reset: earliest } }
processes:
  A: { program: handler, database: shop, group: g, code: "INSERT INTO seen VALUES ('A', :event_id)\nSELECT 1" }
steps:
  - start: A
  - run: { until: idle }
  - stop: A
  - start: A
  - run: { until: idle }
end: { tables: { shop.seen: [[A, a-1], [A, a-2]] } }
