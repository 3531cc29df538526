id: outbox
databases:
  shop:
    schema: |
      CREATE TABLE outbox (event_id text PRIMARY KEY, sent boolean NOT NULL DEFAULT false);
      INSERT INTO outbox VALUES ('e1');
    roles:
      source: { table: outbox, pending: { sent: [f] } }
topics:
  orders: { partitions: 1 }
processes:
  relay: { program: poller, database: shop, topic: orders }
invariants: [no-lost-event]
steps:
  - run: { process: relay, until: idle }
