id: outbox
databases:
  shop:
    schema: |
      CREATE TABLE outbox (event_id text PRIMARY KEY, sent boolean NOT NULL DEFAULT false);
      INSERT INTO outbox (event_id) VALUES ('e1');
    roles:
      source: { table: outbox, pending: { sent: false } }
topics:
  orders: { partitions: 1 }
processes:
  relay: { program: poller, database: shop }
invariants: [no-lost-event, drained]
steps:
  - run: { process: relay, until: idle }
