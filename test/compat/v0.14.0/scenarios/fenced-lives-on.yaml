# Real Kafka 4.4: poll throws FencedInstanceIdException, a loop without a catch exits; B processes a, b, c.
id: fenced-lives-on
databases: { shop: { schema: "CREATE TABLE seen (who text, event_id text)" } }
topics: { orders: { partitions: 1 } }
groups: { g: { topic: orders, reset: earliest } }
processes:
  A: { program: handler, database: shop, group: g, subscribe: true, consumer: { group.instance.id: a }, code: "INSERT INTO seen VALUES ('A', :event_id)\ncommit offset" }
  B: { program: handler, database: shop, group: g, subscribe: true, consumer: { group.instance.id: a }, code: "INSERT INTO seen VALUES ('B', :event_id)\ncommit offset" }
steps:
  - start: A
  - start: B
  - advance: 10s
  - publisher: { produce: { topic: orders, partition: 0, value: { event_id: a } } }
  - run: { until: idle }
  - advance: 10s
  - publisher: { produce: { topic: orders, partition: 0, value: { event_id: b } } }
  - run: { until: idle }
  - advance: 10s
  - publisher: { produce: { topic: orders, partition: 0, value: { event_id: c } } }
  - run: { until: idle }
end: { tables: { shop.seen: [[B, a], [B, b], [B, c]] } }
