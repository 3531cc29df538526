# Real Kafka 4.4: commitSync retries and succeeds, so nothing is redelivered.
id: commit-lost-request
databases: { shop: { schema: "CREATE TABLE seen (who text, event_id text)" } }
topics: { orders: { partitions: 1, records: [{ value: { event_id: a } }] } }
groups: { g: { topic: orders, reset: earliest } }
processes:
  A: { program: handler, database: shop, group: g, subscribe: true, code: "INSERT INTO seen VALUES ('A', :event_id)\ncommit offset" }
steps:
  - start: A
  - { run: A, fault: { line: 2, kind: lost-request } }
  - stop: A
  - start: A
  - run: { until: idle }
end: { tables: { shop.seen: [[A, a]] } }
