id: case-d08-position-jumps
title:
  en: The position jumps, the offset does not
  ru: Позиция прыгнула, offset — нет
teaches:
  en: "After a failed batch the position stands behind it, in memory only. Until the next commit a restart would heal that; the next commit makes the gap final."
  ru: "После неудачного пакета позиция уже за ним, но только в памяти. До следующего commit рестарт всё исправил бы; следующий commit делает пропуск окончательным."

databases:
  shop:
    schema: CREATE TABLE biz (event_id text)
    roles: { effect: biz }
topics:
  payments: { partitions: 1 }
events:
  e0: { topic: payments, key: order-1, value: { event_id: e0 } }
  e1: { topic: payments, key: order-1, value: { event_id: e1 } }
  e2: { topic: payments, key: order-1, value: { event_id: e2 } }
  e3: { topic: payments, key: order-1, value: { event_id: e3 } }
  e4: { topic: payments, key: order-1, value: { event_id: e4 } }
  e5: { topic: payments, key: order-1, value: { event_id: e5 } }
groups:
  g: { topic: payments, reset: earliest, committed: { 0: 0 } }
actors:
  C1: { database: shop, group: g }
invariants:
  - one-row-per-event
  - no-lost-event
  - contiguous-checkpoint

steps:
  - producer: { produce: e0 }
  - producer: { produce: e1 }
  - producer: { produce: e2 }
  - producer: { produce: e3 }
  - producer: { produce: e4 }
  - C1: { fetch: 5 }
    as: batch
    expect: { records: [e0, e1, e2, e3, e4] }
  - C1: INSERT INTO biz VALUES (${batch.0.event})
    concludes: { outcome: applied, record: "${batch.0}" }
  - C1: INSERT INTO biz VALUES (${batch.1.event})
    fault: { error: "53300" }
    concludes: { outcome: unknown, record: "${batch.1}" }
    expect: { error: "53300", client: error, server: refused, offsets: { g: { payments: { 0: 0 } } } }
    say:
      en: The handler throws at e1 and the loop drops the batch. Nothing is committed, yet the position is 5.
      ru: На e1 обработчик бросает ошибку, и цикл бросает весь пакет. Ничего не подтверждено, но позиция уже 5.
  - producer: { produce: e5 }

branches:
  goes-on:
    title:
      en: the consumer goes on from its position
      ru: консюмер читает дальше со своей позиции
    steps:
      - C1: fetch
        as: next
        expect: { records: [e5] }
      - C1: INSERT INTO biz VALUES (${next.first.event})
        concludes: applied
      - C1: { commit-offset: 6 }
        expect: { offsets: { g: { payments: { 0: 6 } } } }
        say:
          en: e5 went well, so 6 is committed, over four records that nobody has handled.
          ru: e5 обработан, подтверждаем 6 — поверх четырёх записей, которые никто не обработал.
      - restart: C1
      - C1: fetch
        expect: { records: [] }
    end:
      tables: { shop.biz: [[e0], [e5]] }
      log: { payments: { 0: [e0, e1, e2, e3, e4, e5] } }
      offsets: { g: { payments: { 0: 6 } } }
      lag: { g: { payments: { 0: 0 } } }
      violates: [no-lost-event, contiguous-checkpoint]
  restarts:
    title:
      en: a restart comes in time
      ru: рестарт успел вовремя
    steps:
      - restart: C1
      - C1: fetch
        as: batch
        expect: { records: [e0, e1, e2, e3, e4, e5] }
        say:
          en: "The position is gone with the process, and the group reads from 0: e0 twice, nothing lost."
          ru: "Позиция исчезла вместе с процессом, группа читает с 0: e0 повторно, зато ничего не потеряно."
      - C1: INSERT INTO biz SELECT ${each.event} WHERE NOT EXISTS (SELECT FROM biz WHERE event_id = ${each.event})
        each: batch
        concludes: applied
        expect: { count: 5 }
      - C1: { commit-offset: 6 }
    end:
      tables: { shop.biz: [[e0], [e1], [e2], [e3], [e4], [e5]] }
      log: { payments: { 0: [e0, e1, e2, e3, e4, e5] } }
      offsets: { g: { payments: { 0: 6 } } }
      lag: { g: { payments: { 0: 0 } } }
      violates: []
  seeks-back:
    title:
      en: the consumer seeks back to the failed record
      ru: консюмер делает seek на упавшую запись
    steps:
      - C1: { commit-offset: 1 }
      - C1: { seek: { partition: 0, offset: 1 } }
      - C1: fetch
        as: batch
        expect: { records: [e1, e2, e3, e4, e5] }
      - C1: INSERT INTO biz VALUES (${each.event})
        each: batch
        concludes: applied
      - C1: { commit-offset: 6 }
    end:
      tables: { shop.biz: [[e0], [e1], [e2], [e3], [e4], [e5]] }
      log: { payments: { 0: [e0, e1, e2, e3, e4, e5] } }
      offsets: { g: { payments: { 0: 6 } } }
      lag: { g: { payments: { 0: 0 } } }
      violates: []
