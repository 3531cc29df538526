# REPEATABLE READ: runs on a server.
id: a04-long-repeatable-read
title:
  en: A long snapshot does not hold the xmin relay up
  ru: Долгий снимок не задерживает relay по xmin
teaches:
  en: A transaction that keeps one snapshot for hours and writes nothing has no transaction id. The relay that asks for the oldest open one does not wait for it.
  ru: У транзакции, которая часами держит один снимок и ничего не пишет, нет id. Relay, который спрашивает о самой старой открытой транзакции, её не ждёт.

databases:
  orders:
    schema: |
      CREATE TABLE outbox (
        id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        event_id text NOT NULL,
        key text NOT NULL,
        xid xid8 NOT NULL DEFAULT pg_current_xact_id(),
        published_at timestamptz
      );
    roles: { source: { table: outbox, pending: published_at } }
topics:
  orders: { partitions: 1 }
actors:
  L: { database: orders }
  W3: { database: orders }
  R1: { database: orders }
invariants:
  - no-lost-event
  - drained

steps:
  - L: BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY
  - L: SELECT count(*) FROM outbox
    expect: { rows: [[0]] }
  - W3: INSERT INTO outbox (event_id, key) VALUES ('e3', 'C')
  - L: SELECT count(*) FROM outbox
    expect: { rows: [[0]] }
    say:
      en: L still has its first snapshot.
      ru: У L всё ещё первый снимок.
  - R1: |
      SELECT event_id, key FROM outbox WHERE published_at IS NULL AND xid < pg_snapshot_xmin(pg_current_snapshot())
      ORDER BY xid, id
    as: batch
    expect: { rows: [[e3, C]] }
    say:
      en: And the relay does not wait for it.
      ru: И relay её не ждёт.
  - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
    each: batch
  - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id}
    each: batch
    expect: { count: 1 }
  - L: COMMIT
end:
  tables: { orders.outbox: [{ event_id: e3, published_at: "2026-10-03 09:00:00+00" }] }
  log: { orders: { 0: [e3] } }
  violates: []
