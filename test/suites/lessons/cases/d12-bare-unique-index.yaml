id: d12-bare-unique-index
title:
  en: Redelivery meets a bare unique index
  ru: Повторная доставка и голый уникальный индекс
teaches:
  en: "A unique index keeps the table right. A sink that takes the collision for an error turns one harmless redelivery into an outage: each restart reads the same batch and dies of it."
  ru: "Уникальный индекс держит таблицу верной. Но приёмник, для которого коллизия — ошибка, превращает безобидную повторную доставку в остановку: каждый рестарт читает тот же пакет и падает."

databases:
  shop:
    schema: CREATE TABLE biz (event_id text PRIMARY KEY)
    roles: { effect: biz }
topics:
  payments: { partitions: 1 }
events:
  e: { topic: payments, key: order, partition: 0, value: { event_id: e } }
groups:
  g: { topic: payments, reset: earliest, committed: { 0: 0 } }
actors:
  C1: { database: shop, group: g }
invariants:
  - one-row-per-event
  - no-lost-event
  - drained

steps:
  - producer: { produce: { event: e, count: 13 } }
  - C1: { fetch: 7 }
    as: batch
  - C1: INSERT INTO biz VALUES (${each.event})
    each: batch
    concludes: applied
    expect: { count: 7 }
    say:
      en: Seven rows are written.
      ru: Записаны семь строк.
  - crash: C1
    expect: { offsets: { g: { payments: { 0: 0 } } } }
    say:
      en: The task dies before it commits the offset.
      ru: Задача падает до подтверждения offset.
  - restart: C1
  - C1: { fetch: 500 }
    as: batch
    say:
      en: The first batch after the restart has 13 records, and seven of their rows are there.
      ru: В первом пакете после рестарта 13 записи, и семь их строк уже есть.

branches:
  unique-violation:
    title:
      en: a plain INSERT
      ru: обычный INSERT
    steps:
      - C1: BEGIN
      - C1: INSERT INTO biz VALUES (${batch.first.event})
        expect: { error: "23505", constraint: biz_pkey }
      - C1: COMMIT
        expect: { tag: ROLLBACK }
        say:
          en: The whole batch is rolled back, and the task dies.
          ru: Весь пакет откатывается, задача падает.
      - restart: C1
      - C1: { fetch: 500 }
        as: batch
      - C1: INSERT INTO biz VALUES (${batch.first.event})
        expect: { error: "23505", constraint: biz_pkey }
        say:
          en: After the restart the same. The committed offset is 0 and stays 0.
          ru: После рестарта то же самое. Сохранённый offset — 0, и он не двигается.
      - C1: SELECT count(*) FROM biz
        expect: { rows: [[7]] }
    end:
      tables: { shop.biz: [[e-1], [e-2], [e-3], [e-4], [e-5], [e-6], [e-7]] }
      offsets: { g: { payments: { 0: 0 } } }
      lag: { g: { payments: { 0: 13 } } }
      violates: [drained]
  update-count:
    title:
      en: the driver's update count is checked
      ru: проверяется число изменённых строк
    steps:
      - C1: INSERT INTO biz VALUES (${each.event}) ON CONFLICT DO NOTHING
        each: batch
        expect: { count: 6 }
        say:
          en: '"Update count 6, expected 13": the task dies, although every row is there now.'
          ru: "«Изменено 6 строк, ожидалось 13»: задача падает, хотя все строки уже на месте."
      - restart: C1
      - C1: { fetch: 500 }
        as: batch
      - C1: INSERT INTO biz VALUES (${each.event}) ON CONFLICT DO NOTHING
        each: batch
        expect: { count: 0 }
        say:
          en: The next time it is 0 of 13. The table is right, and the group does not move.
          ru: В следующий раз — 0 из 13. Таблица верна, а группа не двигается.
      - C1: SELECT count(*), count(DISTINCT event_id) FROM biz
        expect: { rows: [[13, 13]] }
    end:
      offsets: { g: { payments: { 0: 0 } } }
      lag: { g: { payments: { 0: 13 } } }
      violates: [drained]
  tolerant:
    title:
      en: no row is an answer, too
      ru: ноль строк — тоже ответ
    steps:
      - C1: INSERT INTO biz VALUES (${each.event}) ON CONFLICT DO NOTHING
        each: batch
        concludes: applied
        expect: { count: 6 }
      - C1: { commit-offset: 13 }
        expect: { offsets: { g: { payments: { 0: 13 } } } }
        say:
          en: "0 or 1 rows, the record is resolved either way, and the offset advances."
          ru: "0 строк или 1 — запись в любом случае разрешена, и offset идёт дальше."
      - C1: SELECT count(*), count(DISTINCT event_id) FROM biz
        expect: { rows: [[13, 13]] }
    end:
      offsets: { g: { payments: { 0: 13 } } }
      lag: { g: { payments: { 0: 0 } } }
      violates: []
