id: case-a10-published-on-paper
title:
  en: Published on paper
  ru: Опубликовано на бумаге
teaches:
  en: An asynchronous produce returns when the record is queued, not when the broker has it. Mark a row only after the ack.
  ru: Асинхронный produce возвращается, когда запись встала в очередь, а не когда она есть у брокера. Отмечать строку можно только после ack.

databases:
  orders:
    schema: |
      CREATE TABLE outbox (
        id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        event_id text NOT NULL UNIQUE,
        key text NOT NULL,
        created_at timestamptz NOT NULL DEFAULT now(),
        published_at timestamptz
      );
      CREATE TABLE relay_metrics (relay text PRIMARY KEY, sent integer NOT NULL);
    roles: { source: { table: outbox, pending: published_at } }
    rows: { relay_metrics: [[R1, 0]] }
topics:
  orders: { partitions: 1 }
actors:
  W1: { database: orders }
  R1: { database: orders }
invariants:
  - no-lost-event

steps:
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'order-7')

branches:
  marked-when-queued:
    title: { en: the row is marked when the record is queued, ru: "строка отмечена, когда запись встала в очередь" }
    steps:
      - broker: down
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id
        as: row
        expect: { rows: [[e1, order-7]] }
      - R1: { enqueue: { topic: orders, key: "${row.key}", value: { event_id: "${row.event_id}" } } }
        as: queued
        say:
          en: produce returns at once. The record is in the memory of R1 and nowhere else.
          ru: produce возвращается сразу. Запись есть в памяти R1 и больше нигде.
      - R1: BEGIN
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${row.event_id}
        expect: { count: 1 }
      - R1: UPDATE relay_metrics SET sent = sent + 1 WHERE relay = 'R1'
      - R1: COMMIT
        say:
          en: "The row says published, the metric says 1 sent."
          ru: "Строка говорит «опубликовано», метрика — «отправлено 1»."
      - R1: { nack: queued }
        expect: { error: REQUEST_TIMED_OUT }
        say:
          en: The delivery report comes, and nobody waits for it.
          ru: Приходит отчёт о доставке, но его никто не ждёт.
      - broker: up
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id
        expect: { rows: [] }
    end:
      tables:
        orders.outbox: [{ event_id: e1, published_at: "2026-10-03 09:00:00+00" }]
        orders.relay_metrics: [[R1, 1]]
      log: { orders: { 0: [] } }
      violates: [no-lost-event]
  refused-by-acl:
    title:
      { en: "marked when queued, and the broker refuses by ACL", ru: "отмечено в очереди, а брокер отказывает по ACL" }
    steps:
      - broker: { refuse: { topic: orders, error: TOPIC_AUTHORIZATION_FAILED } }
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id
        as: row
        expect: { rows: [[e1, order-7]] }
      - R1: { enqueue: { topic: orders, key: "${row.key}", value: { event_id: "${row.event_id}" } } }
        as: queued
      - R1: BEGIN
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${row.event_id}
        expect: { count: 1 }
      - R1: UPDATE relay_metrics SET sent = sent + 1 WHERE relay = 'R1'
      - R1: COMMIT
      - R1: { ack: queued }
        expect: { error: TOPIC_AUTHORIZATION_FAILED, server: refused }
        say:
          en: The broker is up and says no. To the row it is all the same.
          ru: Брокер работает и отказывает. Строке это безразлично.
      - broker: { accept: { topic: orders } }
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id
        expect: { rows: [] }
    end:
      tables:
        orders.outbox: [{ event_id: e1, published_at: "2026-10-03 09:00:00+00" }]
        orders.relay_metrics: [[R1, 1]]
      log: { orders: { 0: [] } }
      violates: [no-lost-event]
  marked-after-ack:
    title: { en: the row is marked after the ack, ru: строка отмечена после ack }
    steps:
      - broker: down
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id
        as: row
        expect: { rows: [[e1, order-7]] }
      - R1: { enqueue: { topic: orders, key: "${row.key}", value: { event_id: "${row.event_id}" } } }
        as: queued
      - R1: { nack: queued }
        expect: { error: REQUEST_TIMED_OUT }
        say:
          en: R1 waits for the report and leaves the row as it is.
          ru: R1 дожидается отчёта и оставляет строку как есть.
      - broker: up
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id
        as: row
        expect: { rows: [[e1, order-7]] }
      - R1: { enqueue: { topic: orders, key: "${row.key}", value: { event_id: "${row.event_id}" } } }
        as: queued
      - R1: { ack: queued }
      - R1: BEGIN
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${row.event_id}
        expect: { count: 1 }
      - R1: UPDATE relay_metrics SET sent = sent + 1 WHERE relay = 'R1'
      - R1: COMMIT
    end:
      tables:
        orders.outbox: [{ event_id: e1, published_at: "2026-10-03 09:00:00+00" }]
        orders.relay_metrics: [[R1, 1]]
      log: { orders: { 0: [e1] } }
      violates: []
