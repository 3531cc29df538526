id: leader-steps-down
databases:
  shop:
    schema: ./schema.sql
    roles:
      source: { table: outbox, pending: { sent: false } }
    rows:
      outbox:
        - { event_id: e1, amount: 30 }
processes:
  service: { program: poller, database: shop }
invariants:
  - drained
  - name: booked-once
    message: An order was booked twice.
    sql: SELECT event_id FROM ledger GROUP BY event_id HAVING count(*) > 1
steps:
  - run: { process: service, until: idle }
