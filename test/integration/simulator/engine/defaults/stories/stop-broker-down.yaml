# Real Kafka 4.4: the LeaveGroup is lost, so the member stays, and a reset is refused, for 45 s after the restart.
id: stop-broker-down
databases: { shop: { schema: "CREATE TABLE t (event_id text)" } }
topics: { orders: { partitions: 1, records: [{ value: { event_id: e1 } }] } }
groups: { g: { topic: orders, reset: earliest } }
processes:
  a:
    program: handler
    database: shop
    group: g
    subscribe: true
    code: |
      INSERT INTO t VALUES (:event_id)
      commit offset
invariants: [{ once-per-fact: { table: shop.t, fact: event_id, topic: orders } }]
steps:
  - start: a
  - run: a
  - broker: down
  - stop: a
  - broker: up
  - reset-offsets: { group: g, to: earliest }
    expect: { offsets: { g: { orders: { 0: 1 } } } }
  - advance: 46s
  - reset-offsets: { group: g, to: earliest }
    expect: { offsets: { g: { orders: { 0: 0 } } } }
