id: message-releases-client
databases:
  shop:
    schema: ./schema.sql
    roles: { effect: payments }
topics:
  orders:
    partitions: 1
    records:
      - { key: anna, value: { event_id: e1, amount: 30 } }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  service: { program: handler, database: shop, group: billing }
invariants: [no-lost-event, one-row-per-event, drained]
steps:
  - run: { process: service, until: idle }
