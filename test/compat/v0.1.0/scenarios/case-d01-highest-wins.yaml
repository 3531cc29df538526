id: case-d01-highest-wins
title:
  en: The highest offset wins
  ru: Побеждает наибольший offset
teaches:
  en: "A committed offset is a watermark, not a set: it says that everything below it is done. Three workers finish out of order, and whoever commits the highest one skips the work in flight."
  ru: "Сохранённый offset — это отметка уровня, а не множество: он говорит, что всё ниже обработано. Три обработчика заканчивают не по порядку, и кто подтверждает наибольший, пропускает незаконченное."

databases:
  shop:
    schema: |
      CREATE TABLE inbox (consumer text, event_id text, PRIMARY KEY (consumer, event_id));
      CREATE TABLE biz (event_id text PRIMARY KEY);
    roles: { marker: inbox, effect: biz }
topics:
  payments: { partitions: 1 }
events:
  e0: { topic: payments, key: order-0, value: { event_id: e0 } }
  e1: { topic: payments, key: order-1, value: { event_id: e1 } }
  e2: { topic: payments, key: order-2, value: { event_id: e2 } }
groups:
  g: { topic: payments, reset: earliest, committed: { 0: 0 } }
actors:
  C: { sessions: { w0: shop, w1: shop, w2: shop }, group: g }
invariants:
  - one-row-per-event
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome

steps:
  - producer: { produce: e0 }
  - producer: { produce: e1 }
  - producer: { produce: e2 }
  - C: fetch
    as: batch
    expect: { records: [e0, e1, e2] }
    say:
      en: The consumer hands one record to each of three workers.
      ru: Консюмер отдаёт трём обработчикам по одной записи.
  - C.w2: WITH mark AS (INSERT INTO inbox VALUES ('g', ${batch.2.event}) RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark
    concludes: { outcome: applied, record: "${batch.2}" }
    expect: { count: 1 }
    say:
      en: Worker 2 is first. Its record, e2, is at offset 2.
      ru: Обработчик 2 заканчивает первым. Его запись, e2, на offset 2.
  - C.w0: WITH mark AS (INSERT INTO inbox VALUES ('g', ${batch.0.event}) RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark
    concludes: { outcome: applied, record: "${batch.0}" }
    expect: { count: 1 }

branches:
  highest:
    title:
      en: the tracker keeps the highest offset
      ru: запоминается наибольший offset
    steps:
      - C: { commit-offset: 3 }
        say:
          en: "Done are 0 and 2, the highest is 2, so it commits 3. What does 3 say about e1?"
          ru: "Обработаны 0 и 2, наибольший 2, подтверждается 3. Что это говорит о e1?"
      - C.w1: WITH mark AS (INSERT INTO inbox VALUES ('g', ${batch.1.event}) RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark
        fault: crash-before
        say:
          en: Killed with e1 in flight.
          ru: Процесс убит, пока e1 в работе.
      - restart: C
      - C: fetch
        expect: { records: [], lag: { g: { payments: { 0: 0 } } } }
        say:
          en: The lag is 0, and e1 is nowhere.
          ru: Lag равен 0, а e1 нет нигде.
    end:
      tables:
        shop.inbox: [[g, e0], [g, e2]]
        shop.biz: [[e0], [e2]]
      log: { payments: { 0: [e0, e1, e2] } }
      offsets: { g: { payments: { 0: 3 } } }
      lag: { g: { payments: { 0: 0 } } }
      violates: [no-lost-event, contiguous-checkpoint]
  contiguous:
    title:
      en: the tracker keeps the contiguous prefix
      ru: запоминается непрерывный префикс
    steps:
      - C: { commit-offset: 1 }
        say:
          en: "Done without a gap is only 0, so it commits 1. e2 waits in memory for e1."
          ru: "Без пропусков обработан только 0, подтверждается 1. e2 ждёт e1 в памяти."
      - C.w1: WITH mark AS (INSERT INTO inbox VALUES ('g', ${batch.1.event}) RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark
        fault: crash-before
      - restart: C
      - C: fetch
        as: batch
        expect: { records: [e1, e2] }
        say:
          en: Both come again. The inbox knows one of them.
          ru: Приходят обе. Одну из них inbox уже знает.
      - C.w0: WITH mark AS (INSERT INTO inbox VALUES ('g', ${batch.0.event}) ON CONFLICT DO NOTHING RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark
        concludes: { outcome: applied, record: "${batch.0}" }
        expect: { count: 1 }
      - C.w1: WITH mark AS (INSERT INTO inbox VALUES ('g', ${batch.1.event}) ON CONFLICT DO NOTHING RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark
        concludes: { outcome: already-applied, record: "${batch.1}" }
        expect: { count: 0 }
      - C: { commit-offset: 3 }
    end:
      tables:
        shop.inbox: [[g, e0], [g, e1], [g, e2]]
        shop.biz: [[e0], [e1], [e2]]
      log: { payments: { 0: [e0, e1, e2] } }
      offsets: { g: { payments: { 0: 3 } } }
      lag: { g: { payments: { 0: 0 } } }
      violates: []
