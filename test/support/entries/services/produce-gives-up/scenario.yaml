id: produce-gives-up
databases:
  shop:
    schema: ./schema.sql
    roles: { source: invoices }
topics:
  orders:
    partitions: 1
    records:
      - { key: anna, value: { event_id: e1, amount: 30 } }
  invoices: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  service: { program: handler, database: shop, group: billing }
invariants:
  - no-lost-event
  - once-per-fact:
      name: every-order-has-an-invoice
      table: shop.invoices
      fact: { order_id: event_id }
      topic: orders
  - drained
steps:
  - run: { process: service, until: idle }
