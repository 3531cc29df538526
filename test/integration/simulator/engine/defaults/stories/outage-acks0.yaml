# Real Kafka 4.4: the send reports success once the broker is back (2 of 2 runs); the record was stored in one run and lost in the other.
id: outage-acks0
databases: { shop: { schema: "CREATE TABLE seen (who text, event_id text)" } }
topics: { orders: { partitions: 1 } }
processes:
  api: { program: endpoint, database: shop, producer: { acks: 0 }, code: "send to orders\nrespond 201" }
steps:
  - { run: api, request: { event_id: warm } }
  - broker: down
  - { run: api, request: { event_id: e1 }, expect: { response: 201 } }
  - advance: 30s
  - broker: up
  - { run: api, request: { event_id: last } }
