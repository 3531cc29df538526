id: relay-marks-all-unsent
databases:
  shop:
    schema: ./schema.sql
    roles:
      source: { table: outbox, pending: { sent: false } }
topics:
  orders: { partitions: 1 }
processes:
  # An entry gets no HTTP requests, so this endpoint runs the INSERT of POST /orders.
  api:
    program: endpoint
    database: shop
    code: |
      INSERT INTO outbox (event_id, amount) VALUES (:event_id, :amount) ON CONFLICT (event_id) DO NOTHING
      respond 201
  service: { program: poller, database: shop }
invariants: [no-lost-event, no-phantom-event, drained]
steps:
  - run: { process: api, request: { event_id: e1, amount: 30 } }
  - run: { process: api, request: { event_id: e2, amount: 50 } }
  - run: { process: service, until: idle }
