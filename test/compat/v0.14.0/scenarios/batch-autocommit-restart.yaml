# Real Kafka 4.4: (default max.poll.records) close commits the whole poll; a-2..a-4 are lost.
id: batch-autocommit-restart
databases: { shop: { schema: "CREATE TABLE seen (who text, event_id text)" } }
topics: { orders: { partitions: 1, records: [{partition: 0, value: {event_id: a}, count: 4}] } }
groups: { g: { topic: orders, reset: earliest } }
processes:
  A: { program: handler, database: shop, group: g, subscribe: true, consumer: { enable.auto.commit: true }, code: "INSERT INTO seen VALUES ('A', :event_id)\nSELECT 1" }
steps:
  - start: A
  - run: A
  - restart: A
  - run: { until: idle }
end: { tables: { shop.seen: [[A, a-1]] } }
