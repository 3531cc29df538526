id: case-a14-parking-during-an-outage
title:
  en: Parking during an outage
  ru: Парковка во время отказа брокера
teaches:
  en: Attempts are counted against the row, but an outage is not the row's fault. Whatever was written during the outage is parked, and nobody selects it again.
  ru: Попытки записываются на счёт строки, но отказ брокера — не её вина. Всё, что написано во время отказа, припарковано, и больше его никто не выбирает.

databases:
  orders:
    schema: |
      CREATE TABLE outbox (
        id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        event_id text NOT NULL UNIQUE,
        key text NOT NULL,
        attempts integer NOT NULL DEFAULT 0,
        published_at timestamptz,
        parked_at timestamptz
      );
    roles: { source: { table: outbox, pending: [published_at, parked_at] } }
topics:
  orders: { partitions: 1 }
actors:
  W1: { database: orders }
  R1: { database: orders }
  Cl: { database: orders }
invariants:
  - no-lost-event
  - drained

steps:
  - broker: down
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'A')

branches:
  attempts-count-outages:
    title: { en: every failure counts, ru: считается каждая неудача }
    steps:
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id
        as: row
        expect: { rows: [[e1, A]] }
      - R1: { produce: { topic: orders, key: "${row.key}", value: { event_id: "${row.event_id}" } } }
        expect: { error: REQUEST_TIMED_OUT }
      - R1: |
          UPDATE outbox SET attempts = attempts + 1, parked_at = CASE WHEN attempts + 1 >= 3 THEN now() END
          WHERE event_id = ${row.event_id}
        expect: { count: 1 }
      - advance: 5s
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id
        as: row
        expect: { rows: [[e1, A]] }
      - R1: { produce: { topic: orders, key: "${row.key}", value: { event_id: "${row.event_id}" } } }
        expect: { error: REQUEST_TIMED_OUT }
      - R1: |
          UPDATE outbox SET attempts = attempts + 1, parked_at = CASE WHEN attempts + 1 >= 3 THEN now() END
          WHERE event_id = ${row.event_id}
        expect: { count: 1 }
      - advance: 5s
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id
        as: row
        expect: { rows: [[e1, A]] }
      - R1: { produce: { topic: orders, key: "${row.key}", value: { event_id: "${row.event_id}" } } }
        expect: { error: REQUEST_TIMED_OUT }
      - R1: |
          UPDATE outbox SET attempts = attempts + 1, parked_at = CASE WHEN attempts + 1 >= 3 THEN now() END
          WHERE event_id = ${row.event_id}
        expect: { count: 1 }
        say:
          en: The third attempt parks the row. Nothing was wrong with it.
          ru: Третья попытка паркует строку. С ней самой всё было в порядке.
      - broker: up
      - W1: INSERT INTO outbox (event_id, key) VALUES ('e2', 'A')
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id
        as: row
        expect: { rows: [[e2, A]] }
      - R1: { produce: { topic: orders, key: "${row.key}", value: { event_id: "${row.event_id}" } } }
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${row.event_id}
      - Cl: SELECT event_id FROM outbox WHERE published_at IS NOT NULL ORDER BY id
        expect: { rows: [[e2]] }
        say:
          en: The clean-up takes published rows only. e1 matches neither the poll nor the purge.
          ru: Очистка берёт только опубликованные строки. e1 не попадает ни в опрос, ни в очистку.
    end:
      tables:
        orders.outbox:
          - { event_id: e1, attempts: 3, published_at: ~, parked_at: "2026-10-03 09:00:10+00" }
          - { event_id: e2, attempts: 0, published_at: "2026-10-03 09:00:10+00", parked_at: ~ }
      log: { orders: { 0: [e2] } }
      violates: [no-lost-event]
  outages-are-not-counted:
    title: { en: transient faults consume no attempts, ru: временные сбои не тратят попыток }
    steps:
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id
        as: row
        expect: { rows: [[e1, A]] }
      - R1: { produce: { topic: orders, key: "${row.key}", value: { event_id: "${row.event_id}" } } }
        expect: { error: REQUEST_TIMED_OUT }
      - advance: 5s
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id
        as: row
        expect: { rows: [[e1, A]] }
      - R1: { produce: { topic: orders, key: "${row.key}", value: { event_id: "${row.event_id}" } } }
        expect: { error: REQUEST_TIMED_OUT }
      - advance: 5s
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id
        as: row
        expect: { rows: [[e1, A]] }
      - R1: { produce: { topic: orders, key: "${row.key}", value: { event_id: "${row.event_id}" } } }
        expect: { error: REQUEST_TIMED_OUT }
        say:
          en: No answer says nothing about the row. R1 waits and leaves it as it is.
          ru: Отсутствие ответа ничего не говорит о строке. R1 ждёт и оставляет её как есть.
      - broker: up
      - W1: INSERT INTO outbox (event_id, key) VALUES ('e2', 'A')
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id
        as: batch
        expect: { rows: [[e1, A], [e2, A]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id}
        each: batch
        expect: { count: 2 }
    end:
      tables:
        orders.outbox:
          - { event_id: e1, attempts: 0, published_at: "2026-10-03 09:00:10+00", parked_at: ~ }
          - { event_id: e2, attempts: 0, published_at: "2026-10-03 09:00:10+00", parked_at: ~ }
      log: { orders: { 0: [e1, e2] } }
      violates: []
