id: case-d07-handed-out-is-not-done
title:
  en: Handed out is not done
  ru: Выдано — ещё не обработано
teaches:
  en: "Auto-commit commits positions: what poll has handed out, whether or not anybody has processed it. Once the work leaves the polling thread, a crash loses it."
  ru: "Auto-commit подтверждает позицию, то есть всё, что выдал poll, обработано оно или нет. Стоит отдать работу другому потоку, и падение её теряет."

databases:
  shop:
    schema: |
      CREATE TABLE inbox (consumer text, event_id text, PRIMARY KEY (consumer, event_id));
      CREATE TABLE biz (event_id text);
    roles: { marker: inbox, effect: biz }
topics:
  payments: { partitions: 1 }
events:
  e0: { topic: payments, key: order-1, value: { event_id: e0 } }
  e1: { topic: payments, key: order-1, value: { event_id: e1 } }
  e2: { topic: payments, key: order-1, value: { event_id: e2 } }
  e3: { topic: payments, key: order-1, value: { event_id: e3 } }
  e4: { topic: payments, key: order-1, value: { event_id: e4 } }
  e5: { topic: payments, key: order-1, value: { event_id: e5 } }
  e6: { topic: payments, key: order-1, value: { event_id: e6 } }
  e7: { topic: payments, key: order-1, value: { event_id: e7 } }
  e8: { topic: payments, key: order-1, value: { event_id: e8 } }
  e9: { topic: payments, key: order-1, value: { event_id: e9 } }
groups:
  g: { topic: payments, reset: earliest, committed: { 0: 0 } }
actors:
  C1: { database: shop, group: g, consumer: { enable.auto.commit: true, auto.commit.interval.ms: 5000 } }
  C2: { database: shop, group: g }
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
  - producer: { produce: e5 }
  - producer: { produce: e6 }
  - producer: { produce: e7 }
  - producer: { produce: e8 }
  - producer: { produce: e9 }

branches:
  another-thread:
    title:
      en: poll goes on while a worker thread works
      ru: поток poll идёт дальше, работает другой поток
    steps:
      - C1: { fetch: 10 }
        as: batch
        expect: { records: [e0, e1, e2, e3, e4, e5, e6, e7, e8, e9], offsets: { g: { payments: { 0: 0 } } } }
        say:
          en: The polling thread hands ten records to a worker thread and keeps polling.
          ru: Поток poll отдаёт десять записей рабочему потоку и продолжает опрос.
      - advance: 5s
      - C1: fetch
        expect: { records: [], offsets: { g: { payments: { 0: 10 } } } }
        say:
          en: "The auto-commit interval is over: poll commits the position, 10. The worker has not even begun."
          ru: "Интервал auto-commit истёк: poll подтверждает позицию 10. Рабочий поток ещё и не начал."
      - C1: INSERT INTO biz VALUES (${each.event})
        each: batch
        fault: { kind: crash-before, occurrence: 5 }
        concludes: applied
        say:
          en: The worker does e0 to e3. At e4 the process is killed.
          ru: Рабочий поток выполняет e0–e3. На e4 процесс убит.
      - restart: C1
      - C1: fetch
        expect: { records: [] }
        say:
          en: The group reads on at 10. Six records are in the log, and nobody will read them.
          ru: Группа читает с 10. Шесть записей лежат в логе, и никто их не прочитает.
    end:
      tables:
        shop.inbox: []
        shop.biz: [[e0], [e1], [e2], [e3]]
      log: { payments: { 0: [e0, e1, e2, e3, e4, e5, e6, e7, e8, e9] } }
      offsets: { g: { payments: { 0: 10 } } }
      lag: { g: { payments: { 0: 0 } } }
      violates: [no-lost-event, contiguous-checkpoint]
  next-poll:
    title:
      en: one thread, auto-commit in the next poll
      ru: один поток, auto-commit в следующем poll
    steps:
      - C1: { fetch: 10 }
        as: batch
        expect: { records: [e0, e1, e2, e3, e4, e5, e6, e7, e8, e9] }
      - advance: 5s
      - C1: "WITH mark AS (INSERT INTO inbox VALUES ('g', ${each.event}) ON CONFLICT DO NOTHING RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark"
        each: batch
        fault: { kind: crash-before, occurrence: 5 }
        concludes: applied
        say:
          en: "Killed at e4 again. The interval is over, but auto-commit happens inside poll, and no poll has come."
          ru: "Снова убит на e4. Интервал истёк, но auto-commit выполняется внутри poll, а до следующего poll дело не дошло."
      - restart: C1
        expect: { offsets: { g: { payments: { 0: 0 } } } }
      - C1: { fetch: 10 }
        as: batch
        expect: { records: [e0, e1, e2, e3, e4, e5, e6, e7, e8, e9] }
        say:
          en: All ten come again. The inbox knows four of them.
          ru: Приходят все десять. Четыре из них inbox уже знает.
      - C1: "WITH mark AS (INSERT INTO inbox VALUES ('g', ${each.event}) ON CONFLICT DO NOTHING RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark"
        each: batch
        concludes: applied
        expect: { count: 6 }
      - advance: 5s
      - C1: fetch
        expect: { records: [], offsets: { g: { payments: { 0: 10 } } } }
    end:
      tables:
        shop.inbox: [[g, e0], [g, e1], [g, e2], [g, e3], [g, e4], [g, e5], [g, e6], [g, e7], [g, e8], [g, e9]]
        shop.biz: [[e0], [e1], [e2], [e3], [e4], [e5], [e6], [e7], [e8], [e9]]
      log: { payments: { 0: [e0, e1, e2, e3, e4, e5, e6, e7, e8, e9] } }
      offsets: { g: { payments: { 0: 10 } } }
      lag: { g: { payments: { 0: 0 } } }
      violates: []
  stored-after-processing:
    title:
      en: the offset is stored after processing
      ru: offset сохраняется после обработки
    steps:
      - C2: { fetch: 10 }
        as: batch
        expect: { records: [e0, e1, e2, e3, e4, e5, e6, e7, e8, e9] }
      - C2: INSERT INTO biz VALUES (${batch.0.event})
        concludes: { outcome: applied, record: "${batch.0}" }
      - C2: INSERT INTO biz VALUES (${batch.1.event})
        concludes: { outcome: applied, record: "${batch.1}" }
      - C2: INSERT INTO biz VALUES (${batch.2.event})
        concludes: { outcome: applied, record: "${batch.2}" }
      - C2: INSERT INTO biz VALUES (${batch.3.event})
        concludes: { outcome: applied, record: "${batch.3}" }
      - C2: { commit-offset: 4 }
        say:
          en: "The timer commits what has been processed: 4."
          ru: "По таймеру подтверждается только обработанное: 4."
      - crash: C2
      - restart: C2
      - C2: { fetch: 10 }
        as: batch
        expect: { records: [e4, e5, e6, e7, e8, e9] }
      - C2: INSERT INTO biz VALUES (${each.event})
        each: batch
        concludes: applied
      - C2: { commit-offset: 10 }
    end:
      tables:
        shop.inbox: []
        shop.biz: [[e0], [e1], [e2], [e3], [e4], [e5], [e6], [e7], [e8], [e9]]
      log: { payments: { 0: [e0, e1, e2, e3, e4, e5, e6, e7, e8, e9] } }
      offsets: { g: { payments: { 0: 10 } } }
      lag: { g: { payments: { 0: 0 } } }
      violates: []
