# Real Kafka 4.4: (Java client, default settings, subscribe) the partitions are shared; each record once.
id: nonmember-two
databases: { shop: { schema: "CREATE TABLE seen (who text, event_id text)" } }
topics: { orders: { partitions: 2 } }
groups: { g: { topic: orders } }
processes:
  A: { program: handler, database: shop, group: g, code: "INSERT INTO seen VALUES ('A', :event_id)\ncommit offset" }
  B: { program: handler, database: shop, group: g, code: "INSERT INTO seen VALUES ('B', :event_id)\ncommit offset" }
steps:
  - start: A
  - start: B
  - publisher: { produce: { topic: orders, partition: 0, value: { event_id: a } } }
  - publisher: { produce: { topic: orders, partition: 1, value: { event_id: b } } }
  - run: { until: idle }
end: { tables: { shop.seen: [[A, a], [B, b]] } }
