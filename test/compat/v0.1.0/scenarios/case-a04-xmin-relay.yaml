id: case-a04-xmin-relay
title:
  en: The xmin relay waits for everybody
  ru: Relay по xmin ждёт всех
teaches:
  en: A relay that takes only rows below the oldest open transaction loses nothing. It delivers in the order in which transactions began to write, which is not the order of their commits, and any open transaction that has written holds it up.
  ru: Relay, который берёт только строки старше самой старой открытой транзакции, ничего не теряет. Но порядок у него — по первой записи транзакции, а не по commit, и любая открытая пишущая транзакция его задерживает.

databases:
  orders:
    schema: |
      CREATE TABLE outbox (
        id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        event_id text NOT NULL,
        key text NOT NULL,
        xid xid8 NOT NULL DEFAULT pg_current_xact_id(),
        created_at timestamptz NOT NULL DEFAULT now(),
        published_at timestamptz
      );
    roles: { source: { table: outbox, pending: published_at } }
  reports:
    schema: CREATE TABLE report (id int PRIMARY KEY)
topics:
  orders: { partitions: 1 }
actors:
  W1: { database: orders }
  W2: { database: orders }
  W3: { database: orders }
  R1: { database: orders }
  L: { sessions: { near: orders, far: reports } }
invariants:
  - no-lost-event
  - drained

steps:
  - W1: BEGIN
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'A')
  - W2: BEGIN
  - W2: INSERT INTO outbox (event_id, key) VALUES ('e2', 'B')
  - W2: COMMIT
  - R1: |
      SELECT event_id, key FROM outbox WHERE published_at IS NULL AND xid < pg_snapshot_xmin(pg_current_snapshot())
      ORDER BY xid, id
    expect: { rows: [] }
    say:
      en: e2 is committed, but W1 is older and still open. The relay takes nothing.
      ru: e2 закоммичено, но W1 старше и ещё открыта. Relay не берёт ничего.
  - W1: COMMIT
  - R1: |
      SELECT event_id, key FROM outbox WHERE published_at IS NULL AND xid < pg_snapshot_xmin(pg_current_snapshot())
      ORDER BY xid, id
    as: batch
    expect: { rows: [[e1, A], [e2, B]] }
    say:
      en: e1 comes first, although e2 was committed first.
      ru: Первым идёт e1, хотя первым закоммичено e2.
  - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
    each: batch
  - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id}
    each: batch
    expect: { count: 2 }

branches:
  writer-of-the-same-database:
    title: { en: somebody else has written here, ru: кто-то ещё писал в эту базу }
    steps:
      - L.near: BEGIN
      - L.near: DELETE FROM outbox WHERE event_id = 'nothing like it' RETURNING pg_current_xact_id()
        expect: { rows: [] }
      - L.near: SELECT count(pg_current_xact_id())
        expect: { rows: [[1]] }
        say:
          en: L has a transaction id, and forgets to end its transaction.
          ru: L получил id транзакции и забыл её закончить.
      - W3: INSERT INTO outbox (event_id, key) VALUES ('e3', 'C')
      - R1: |
          SELECT event_id, key FROM outbox WHERE published_at IS NULL AND xid < pg_snapshot_xmin(pg_current_snapshot())
          ORDER BY xid, id
        expect: { rows: [] }
      - advance: 10m
      - L.near: COMMIT
      - R1: |
          SELECT event_id, key FROM outbox WHERE published_at IS NULL AND xid < pg_snapshot_xmin(pg_current_snapshot())
          ORDER BY xid, id
        as: batch
        expect: { rows: [[e3, C]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id} RETURNING published_at - created_at
        each: batch
        expect: { rows: [["00:10:00"]] }
        say:
          en: e3 has waited for as long as L was open.
          ru: e3 ждало ровно столько, сколько была открыта транзакция L.
    end:
      tables:
        orders.outbox:
          - { event_id: e1, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e2, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e3, published_at: "2026-10-03 09:10:00+00" }
      log: { orders: { 0: [e1, e2, e3] } }
      violates: []
  writer-of-another-database:
    title: { en: somebody has written in another database, ru: кто-то писал в другую базу }
    steps:
      - L.far: BEGIN
      - L.far: INSERT INTO report VALUES (1)
        say:
          en: A report that has nothing to do with orders. The databases share one server.
          ru: Отчёт, не имеющий отношения к заказам. Но сервер у баз общий.
      - W3: INSERT INTO outbox (event_id, key) VALUES ('e3', 'C')
      - R1: |
          SELECT event_id, key FROM outbox WHERE published_at IS NULL AND xid < pg_snapshot_xmin(pg_current_snapshot())
          ORDER BY xid, id
        expect: { rows: [] }
      - advance: 10m
      - L.far: ROLLBACK
      - R1: |
          SELECT event_id, key FROM outbox WHERE published_at IS NULL AND xid < pg_snapshot_xmin(pg_current_snapshot())
          ORDER BY xid, id
        as: batch
        expect: { rows: [[e3, C]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id} RETURNING published_at - created_at
        each: batch
        expect: { rows: [["00:10:00"]] }
    end:
      tables:
        orders.outbox:
          - { event_id: e1, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e2, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e3, published_at: "2026-10-03 09:10:00+00" }
        reports.report: []
      log: { orders: { 0: [e1, e2, e3] } }
      violates: []
  long-reader:
    title: { en: somebody only reads, ru: кто-то только читает }
    steps:
      - L.near: BEGIN READ ONLY
      - L.near: SELECT count(*) FROM outbox
        expect: { rows: [[2]] }
      - W3: INSERT INTO outbox (event_id, key) VALUES ('e3', 'C')
      - R1: |
          SELECT event_id, key FROM outbox WHERE published_at IS NULL AND xid < pg_snapshot_xmin(pg_current_snapshot())
          ORDER BY xid, id
        as: batch
        expect: { rows: [[e3, C]] }
        say:
          en: Who has not written has no transaction id, and holds nobody up.
          ru: Кто не писал, у того нет id транзакции, и он никого не задерживает.
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id} RETURNING published_at - created_at
        each: batch
        expect: { rows: [["00:00:00"]] }
      - L.near: COMMIT
    end:
      tables:
        orders.outbox:
          - { event_id: e1, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e2, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e3, published_at: "2026-10-03 09:00:00+00" }
      log: { orders: { 0: [e1, e2, e3] } }
      violates: []
