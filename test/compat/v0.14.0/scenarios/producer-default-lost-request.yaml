# Real Kafka 4.4: the client retries; the send succeeds; log warm, e1, last.
id: producer-default-lost-request
databases: { shop: { schema: "CREATE TABLE seen (who text, event_id text)" } }
topics: { orders: { partitions: 1 } }
processes:
  api: { program: endpoint, database: shop, code: "send to orders\nrespond 201" }
steps:
  - { run: api, request: { event_id: warm } }
  - { run: api, request: { event_id: e1 }, fault: { produce: lost-request } }
  - { run: api, request: { event_id: last } }
end: { log: { orders: { 0: [warm, e1, last] } } }
