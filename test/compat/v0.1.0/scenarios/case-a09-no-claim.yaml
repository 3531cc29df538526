id: case-a09-no-claim
title:
  en: Two relays read the same pending row
  ru: Два relay читают одну и ту же ожидающую строку
teaches:
  en: A relay that reads without a lock or a claim shares its rows with every other instance. The log gets the event twice, and only an inbox makes that harmless.
  ru: Relay, который читает без блокировки и без claim, делит строки с каждым другим экземпляром. Событие попадает в лог дважды, и безвредным это делает только inbox.

databases:
  orders:
    schema: ./outbox.sql
    roles: { source: { table: outbox, pending: published_at } }
  billing:
    schema: ./consumer.sql
    roles: { marker: inbox, effect: biz }
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  W1: { database: orders }
  R1: { database: orders }
  R2: { database: orders }
  C1: { database: billing, group: billing }
invariants:
  - no-lost-event
  - no-phantom-event
  - one-row-per-event
  - honest-outcome
  - drained

steps:
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'order-7')
  - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id
    as: batch
    expect: { rows: [[e1, order-7]] }
  - R2: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id
    as: batch
    expect: { rows: [[e1, order-7]] }
    say:
      en: Nothing in the row says that R1 is already at work on it.
      ru: В строке ничто не говорит, что R1 уже работает с ней.
  - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
    each: batch
  - R2: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
    each: batch
    say:
      en: Each relay has its own producer session. To the broker these are two records.
      ru: У каждого relay своя сессия producer. Для брокера это две разные записи.
  - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id}
    each: batch
    expect: { count: 1 }
  - R2: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id}
    each: batch
    expect: { count: 1 }
    say:
      en: R2 marks the row a second time, and nobody learns that it was published twice.
      ru: R2 отмечает строку второй раз, и никто не узнаёт, что она опубликована дважды.

branches:
  with-inbox:
    title: { en: the consumer has an inbox, ru: у консюмера есть inbox }
    steps:
      - C1: { fetch: 1 }
        as: record
        expect: { records: [{ event: e1, offset: 0 }] }
      - C1: BEGIN
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
      - C1: COMMIT
        concludes: applied
      - C1: { commit-offset: 1 }
      - C1: { fetch: 1 }
        as: record
        expect: { records: [{ event: e1, offset: 1 }] }
      - C1: BEGIN
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 0 }
        say:
          en: Another record, the same event. The inbox knows it.
          ru: Другая запись, то же событие. Inbox его знает.
      - C1: ROLLBACK
        concludes: already-applied
      - C1: { commit-offset: 2 }
    end:
      tables:
        orders.outbox: [{ event_id: e1, published_at: "2026-10-03 09:00:00+00" }]
        billing.inbox: [[billing, e1]]
        billing.biz: [[e1]]
      log: { orders: { 0: [e1, e1] } }
      offsets: { billing: { orders: { 0: 2 } } }
      violates: []
  without-inbox:
    title: { en: the consumer has none, ru: inbox у консюмера нет }
    steps:
      - C1: { fetch: 1 }
        as: record
        expect: { records: [{ event: e1, offset: 0 }] }
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
        concludes: applied
      - C1: { commit-offset: 1 }
      - C1: { fetch: 1 }
        as: record
        expect: { records: [{ event: e1, offset: 1 }] }
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
        concludes: applied
      - C1: { commit-offset: 2 }
    end:
      tables:
        orders.outbox: [{ event_id: e1, published_at: "2026-10-03 09:00:00+00" }]
        billing.inbox: []
        billing.biz: [[e1], [e1]]
      log: { orders: { 0: [e1, e1] } }
      offsets: { billing: { orders: { 0: 2 } } }
      violates: [one-row-per-event]
