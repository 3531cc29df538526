# Real Kafka 4.4: the record waits in the buffer; the send succeeds when the broker is back; log warm, e1, last.
id: outage-default
databases: { shop: { schema: "CREATE TABLE seen (who text, event_id text)" } }
topics: { orders: { partitions: 1 } }
processes:
  api: { program: endpoint, database: shop, code: "send to orders\nrespond 201" }
steps:
  - { run: api, request: { event_id: warm } }
  - broker: down
  - { run: api, request: { event_id: e1 } }
  - advance: 30s
  - broker: up
  - { run: api, request: { event_id: last } }
end: { log: { orders: { 0: [warm, e1, last] } } }
