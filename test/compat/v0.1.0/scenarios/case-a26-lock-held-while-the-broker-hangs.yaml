id: case-a26-lock-held-while-the-broker-hangs
title:
  en: A lock held while the broker hangs
  ru: Блокировка, пока брокер молчит
teaches:
  en: A relay that publishes inside its transaction keeps its row locks for as long as the broker takes. Every later flush queues behind it.
  ru: Relay, который публикует внутри транзакции, держит блокировки столько, сколько отвечает брокер. Каждый следующий проход встаёт за ним в очередь.

databases:
  orders:
    schema: |
      CREATE TABLE outbox (
        id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        event_id text NOT NULL,
        key text NOT NULL,
        attempts int NOT NULL DEFAULT 0,
        xid xid8 NOT NULL DEFAULT pg_current_xact_id(),
        published_at timestamptz
      );
    roles: { source: { table: outbox, pending: published_at } }
topics:
  orders: { partitions: 1 }
actors:
  W1: { database: orders }
  R1: { database: orders }
  R2: { database: orders }
  R3: { database: orders }
  X: { database: orders }
invariants:
  - no-lost-event
  - drained

steps:
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'A')
  - R1: BEGIN
  - R1: UPDATE outbox SET attempts = attempts + 1 WHERE published_at IS NULL RETURNING event_id, key
    as: batch
    expect: { rows: [[e1, A]] }
  - R1: { enqueue: { topic: orders, key: "${batch.key}", value: { event_id: "${batch.event_id}" } } }
    as: sent
    say:
      en: R1 sends, and the broker does not answer. The row stays locked.
      ru: R1 отправляет, а брокер не отвечает. Строка остаётся заблокированной.
  - R2: UPDATE outbox SET attempts = attempts + 1 WHERE published_at IS NULL RETURNING event_id, key
    as: batch
    expect: { blocked: R1 }
  - R3: UPDATE outbox SET attempts = attempts + 1 WHERE published_at IS NULL RETURNING event_id, key
    as: batch
    expect: { blocked: R2 }
    say:
      en: Every later flush queues behind the first.
      ru: Каждый следующий проход встаёт в очередь за первым.
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e2', 'B')
    expect: { count: 1, blocked: false }
  - X: |
      SELECT event_id FROM outbox WHERE published_at IS NULL AND xid < pg_snapshot_xmin(pg_current_snapshot())
      ORDER BY xid, id
    expect: { rows: [[e1]] }
    say:
      en: R1 has written, so a relay that goes by xmin does not get e2 either.
      ru: R1 уже писал, поэтому и relay по xmin не получает e2.

branches:
  never-gives-up:
    title: { en: R1 waits without a timeout, ru: R1 ждёт без тайм-аута }
    steps:
      - advance: 1h
        expect: { tables: { orders.outbox: [{ event_id: e1, attempts: 0 }, { event_id: e2, attempts: 0 }] } }
        say:
          en: An hour later nothing has moved. Nothing is lost either.
          ru: Через час ничего не сдвинулось. Но и не потерялось.
    end:
      log: { orders: { 0: [] } }
      violates: [drained]
  gives-up:
    title: { en: R1 gives up, ru: R1 сдаётся }
    steps:
      - R1: { nack: sent }
        expect: { error: REQUEST_TIMED_OUT }
      - R1: ROLLBACK
        expect: { resumed: { R2: 1, R3: 1 } }
        say:
          en: The send has timed out, R1 rolls back. R2 goes on, and R3 behind it.
          ru: Отправка завершилась тайм-аутом, R1 откатывается. Продолжает R2, а за ним R3.
      - R2: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R2: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id}
        each: batch
        expect: { count: 1 }
      - R3: SELECT event_id, key FROM outbox WHERE published_at IS NULL
        as: batch
        expect: { rows: [[e2, B]] }
      - R3: { produce: { topic: orders, key: "${batch.key}", value: { event_id: "${batch.event_id}" } } }
      - R3: UPDATE outbox SET published_at = now() WHERE event_id = ${batch.event_id}
        expect: { count: 1 }
    end:
      log: { orders: { 0: [e1, e2] } }
      violates: []
