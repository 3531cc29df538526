# Real Kafka 4.4: (Java client, default settings, subscribe) the reset is refused because the group is active; no replay.
id: nonmember-reset
databases: { shop: { schema: "CREATE TABLE seen (who text, event_id text)" } }
topics: { orders: { partitions: 1, records: [{ partition: 0, value: { event_id: a }, count: 2 }] } }
groups: { g: { topic: orders, reset: earliest } }
processes:
  A: { program: handler, database: shop, group: g, code: "INSERT INTO seen VALUES ('A', :event_id)\ncommit offset" }
steps:
  - start: A
  - run: { until: idle }
  - { reset-offsets: { group: g, to: earliest }, expect: { offsets: { g: { orders: { 0: 2 } } } } }
  - stop: A
  - start: A
  - run: { until: idle }
end: { tables: { shop.seen: [[A, a-1], [A, a-2]] } }
