id: case-a06-timestamp-cursor
title:
  en: A cursor of timestamps
  ru: Курсор из меток времени
teaches:
  en: A transaction's now() is when it began, not when it shows. And a cursor that equals a timestamp of which only some rows are published passes the others by.
  ru: now() в транзакции — это её начало, а не момент, когда она становится видна. А курсор, равный метке, из которой опубликована лишь часть строк, проходит мимо остальных.

databases:
  orders:
    schema: |
      CREATE TABLE outbox (
        event_id text PRIMARY KEY,
        key text NOT NULL,
        created_at timestamptz NOT NULL DEFAULT now()
      );
      CREATE TABLE relay (cursor timestamptz NOT NULL);
    roles: { source: outbox }
    rows:
      relay: [["2026-10-03 08:00:00+00"]]
topics:
  orders: { partitions: 1 }
actors:
  W1: { database: orders }
  W2: { database: orders }
  R1: { database: orders }
invariants:
  - no-lost-event

branches:
  older-than-the-cursor:
    title: { en: the transaction is older than the cursor, ru: транзакция старше курсора }
    steps:
      - W1: BEGIN
      - W1: SELECT now()
        expect: { rows: [["2026-10-03 09:00:00+00"]] }
      - advance: 2s
      - W2: INSERT INTO outbox (event_id, key) VALUES ('e2', 'B') RETURNING created_at
        expect: { rows: [["2026-10-03 09:00:02+00"]] }
      - R1: SELECT event_id, key, created_at FROM outbox WHERE created_at > (SELECT cursor FROM relay) ORDER BY created_at
        as: batch
        expect: { rows: [[e2, B, "2026-10-03 09:00:02+00"]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: UPDATE relay SET cursor = ${batch.last.created_at}
      - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'A') RETURNING created_at
        expect: { rows: [["2026-10-03 09:00:00+00"]] }
        say:
          en: W1 writes only now, and its rows bear the instant at which it began.
          ru: W1 пишет только сейчас, но в строке — момент начала транзакции.
      - W1: COMMIT
        expect: { tag: COMMIT }
      - R1: SELECT event_id, key, created_at FROM outbox WHERE created_at > (SELECT cursor FROM relay) ORDER BY created_at
        expect: { rows: [] }
    end:
      tables:
        orders.outbox: [[e1, A, "2026-10-03 09:00:00+00"], [e2, B, "2026-10-03 09:00:02+00"]]
        orders.relay: [["2026-10-03 09:00:02+00"]]
      log: { orders: { 0: [e2] } }
      violates: [no-lost-event]
  stored-with-every-row:
    title:
      {
        en: "equal timestamps, the cursor is stored with every row",
        ru: "одинаковые метки, курсор сохраняется с каждой строкой",
      }
    steps:
      - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'A'), ('e2', 'B'), ('e3', 'C')
        expect: { count: 3 }
      - R1: SELECT event_id, key, created_at FROM outbox WHERE created_at > (SELECT cursor FROM relay) ORDER BY created_at, event_id
        as: batch
        expect:
          rows:
            - [e1, A, "2026-10-03 09:00:00+00"]
            - [e2, B, "2026-10-03 09:00:00+00"]
            - [e3, C, "2026-10-03 09:00:00+00"]
      - R1: { produce: { topic: orders, key: "${batch.first.key}", value: { event_id: "${batch.first.event_id}" } } }
      - R1: UPDATE relay SET cursor = ${batch.first.created_at}
      - crash: R1
        say:
          en: It dies after the first row of three.
          ru: Он падает после первой строки из трёх.
      - restart: R1
      - R1: SELECT event_id, key, created_at FROM outbox WHERE created_at > (SELECT cursor FROM relay) ORDER BY created_at, event_id
        expect: { rows: [] }
        say:
          en: The other two bear the very timestamp at which the cursor stands.
          ru: У двух других та самая метка, на которой стоит курсор.
    end:
      tables:
        orders.outbox: [{ event_id: e1 }, { event_id: e2 }, { event_id: e3 }]
        orders.relay: [["2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [e1] } }
      violates: [no-lost-event]
  stored-with-the-last-row:
    title:
      {
        en: "equal timestamps, the cursor is stored with the last of them",
        ru: "одинаковые метки, курсор сохраняется с последней из них",
      }
    steps:
      - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'A'), ('e2', 'B'), ('e3', 'C')
        expect: { count: 3 }
      - R1: SELECT event_id, key, created_at FROM outbox WHERE created_at > (SELECT cursor FROM relay) ORDER BY created_at, event_id
        as: batch
        expect: { count: 3 }
      - R1: { produce: { topic: orders, key: "${batch.first.key}", value: { event_id: "${batch.first.event_id}" } } }
      - crash: R1
      - restart: R1
      - R1: SELECT event_id, key, created_at FROM outbox WHERE created_at > (SELECT cursor FROM relay) ORDER BY created_at, event_id
        as: batch
        expect: { count: 3 }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
        say:
          en: All three again, e1 for the second time. That is harmless with an inbox.
          ru: Снова все три, e1 — второй раз. С inbox это безобидно.
      - R1: UPDATE relay SET cursor = ${batch.last.created_at}
        expect: { count: 1 }
    end:
      tables:
        orders.outbox: [{ event_id: e1 }, { event_id: e2 }, { event_id: e3 }]
        orders.relay: [["2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [e1, e1, e2, e3] } }
      violates: []
