# Real Kafka 4.4: (default max.poll.records) A is evicted, 3 commits fail, B repeats a-2..a-4.
id: batch-slow-consumer
databases: { shop: { schema: "CREATE TABLE seen (who text, event_id text)" } }
topics: { orders: { partitions: 1 } }
groups: { g: { topic: orders, reset: earliest } }
processes:
  A: { program: handler, database: shop, group: g, subscribe: true, consumer: { max.poll.interval.ms: 10s }, code: "INSERT INTO seen VALUES ('A', :event_id)\ncommit offset" }
  B: { program: handler, database: shop, group: g, subscribe: true, consumer: { max.poll.interval.ms: 10s }, code: "INSERT INTO seen VALUES ('B', :event_id)\ncommit offset" }
steps:
  - start: A
  - start: B
  - publisher: { produce: { topic: orders, partition: 0, value: { event_id: a }, count: 4 } }
  - { run: A, until: { line: 2 } }
  - advance: 6s
  - run: A
  - { run: A, until: { line: 2 } }
  - advance: 6s
  - run: A
  - { run: A, until: { line: 2 } }
  - advance: 6s
  - run: A
  - run: { until: idle }
end: { tables: { shop.seen: [[A, a-1], [A, a-2], [A, a-3], [A, a-4], [B, a-2], [B, a-3], [B, a-4]] } }
