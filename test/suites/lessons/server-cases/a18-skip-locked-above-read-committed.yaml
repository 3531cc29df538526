# REPEATABLE READ and SERIALIZABLE: runs on a server.
id: a18-skip-locked-above-read-committed
title:
  en: SKIP LOCKED does not skip what has changed
  ru: SKIP LOCKED не пропускает изменённое
teaches:
  en: SKIP LOCKED skips rows that are locked now. A row that was changed and unlocked again is newer than the snapshot, and above READ COMMITTED that is an error 40001.
  ru: SKIP LOCKED пропускает строки, заблокированные сейчас. Строка, которую изменили и уже отпустили, новее снимка, и выше READ COMMITTED это ошибка 40001.

databases:
  orders:
    schema: |
      CREATE TABLE outbox (
        id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, event_id text NOT NULL, key text NOT NULL, published_at timestamptz
      );
    roles: { source: { table: outbox, pending: published_at } }
    rows: { outbox: [{ event_id: e1, key: A }, { event_id: e2, key: B }] }
topics:
  orders: { partitions: 1 }
actors:
  R1: { database: orders }
  R2: { database: orders }
invariants:
  - no-lost-event
  - drained

steps:
  - R1: { produce: { topic: orders, key: A, value: { event_id: e1 } } }

branches:
  repeatable-read:
    title: { en: REPEATABLE READ and a retry, ru: REPEATABLE READ и повтор }
    steps:
      - R2: BEGIN ISOLATION LEVEL REPEATABLE READ
      - R2: SELECT count(*) FROM outbox WHERE published_at IS NULL
        expect: { rows: [[2]] }
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = 'e1'
        expect: { count: 1 }
      - R2: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED
        expect: { error: "40001" }
        say:
          en: Row e1 is locked by nobody. It is newer than the snapshot of R2.
          ru: Строку e1 никто не держит. Она новее снимка R2.
      - R2: ROLLBACK
      - R2: BEGIN ISOLATION LEVEL REPEATABLE READ
      - R2: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED
        as: batch
        expect: { rows: [[e2, B]] }
      - R2: { produce: { topic: orders, key: "${batch.key}", value: { event_id: "${batch.event_id}" } } }
      - R2: UPDATE outbox SET published_at = now() WHERE event_id = ${batch.event_id}
        expect: { count: 1 }
      - R2: COMMIT
        expect: { tag: COMMIT }
    end:
      log: { orders: { 0: [e1, e2] } }
      violates: []
  serializable:
    title: { en: SERIALIZABLE and a retry, ru: SERIALIZABLE и повтор }
    steps:
      - R2: BEGIN ISOLATION LEVEL SERIALIZABLE
      - R2: SELECT count(*) FROM outbox WHERE published_at IS NULL
        expect: { rows: [[2]] }
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = 'e1'
        expect: { count: 1 }
      - R2: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED
        expect: { error: "40001" }
      - R2: ROLLBACK
      - R2: BEGIN ISOLATION LEVEL SERIALIZABLE
      - R2: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED
        as: batch
        expect: { rows: [[e2, B]] }
      - R2: { produce: { topic: orders, key: "${batch.key}", value: { event_id: "${batch.event_id}" } } }
      - R2: UPDATE outbox SET published_at = now() WHERE event_id = ${batch.event_id}
        expect: { count: 1 }
      - R2: COMMIT
        expect: { tag: COMMIT }
    end:
      log: { orders: { 0: [e1, e2] } }
      violates: []
  fatal:
    title: { en: the relay takes the error for a fatal one, ru: relay считает ошибку фатальной }
    steps:
      - R2: BEGIN ISOLATION LEVEL REPEATABLE READ
      - R2: SELECT count(*) FROM outbox WHERE published_at IS NULL
        expect: { rows: [[2]] }
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = 'e1'
        expect: { count: 1 }
      - R2: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED
        expect: { error: "40001" }
      - crash: R2
        say:
          en: It exits, and nobody restarts it. e2 stays where it is.
          ru: Он завершается, и никто его не перезапускает. e2 остаётся на месте.
    end:
      log: { orders: { 0: [e1] } }
      violates: [drained]
  read-committed:
    title: { en: READ COMMITTED, ru: READ COMMITTED }
    steps:
      - R2: BEGIN
      - R2: SELECT count(*) FROM outbox WHERE published_at IS NULL
        expect: { rows: [[2]] }
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = 'e1'
        expect: { count: 1 }
      - R2: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED
        as: batch
        expect: { rows: [[e2, B]] }
        say:
          en: A new snapshot for each statement. e1 is published, and that is all there is to it.
          ru: У каждого запроса свой снимок. e1 опубликовано, и это всё.
      - R2: { produce: { topic: orders, key: "${batch.key}", value: { event_id: "${batch.event_id}" } } }
      - R2: UPDATE outbox SET published_at = now() WHERE event_id = ${batch.event_id}
        expect: { count: 1 }
      - R2: COMMIT
    end:
      log: { orders: { 0: [e1, e2] } }
      violates: []
