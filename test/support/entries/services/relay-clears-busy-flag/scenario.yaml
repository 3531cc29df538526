id: relay-clears-busy-flag
databases:
  shop:
    schema: ./schema.sql
    roles:
      source: { table: outbox, pending: { sent: false } }
    rows:
      outbox:
        - { event_id: e1, amount: 30 }
topics:
  orders: { partitions: 1 }
processes:
  service: { program: poller, database: shop }
invariants: [no-lost-event, no-phantom-event, drained]
steps:
  - run: { process: service, until: idle }
