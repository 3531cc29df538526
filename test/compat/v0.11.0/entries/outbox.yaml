id: outbox
databases:
  shop:
    schema: CREATE TABLE outbox (event_id text PRIMARY KEY, sent boolean NOT NULL DEFAULT false)
    roles:
      source: { table: outbox, pending: { sent: [f] } }
topics:
  orders: { partitions: 1 }
processes:
  relay: { program: poller, database: shop, topic: orders }
actors:
  shop: { database: shop }
invariants: [no-lost-event, drained]
survives: [outages]
steps:
  - shop: INSERT INTO outbox VALUES ('e1')
  - run: { process: relay, until: idle }
