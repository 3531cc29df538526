id: case-a11-crash-between-ack-and-mark
title:
  en: The relay crashes between ack and mark
  ru: Relay падает между ack и отметкой
teaches:
  en: The ack and the mark are two systems, so a crash between them publishes the event again. An idempotent producer does not help, because its guarantee ends with the producer instance.
  ru: "Ack и отметка живут в двух системах, поэтому после падения между ними событие публикуется ещё раз. Idempotent producer не помогает: его гарантия кончается вместе с экземпляром producer."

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
  R1: { database: orders, producer: { enable.idempotence: true } }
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
    as: row
    expect: { rows: [[e1, order-7]] }
  - R1: { produce: { topic: orders, key: "${row.key}", value: { event_id: "${row.event_id}" } } }
    expect: { client: ok }
  - crash: R1
    say:
      en: The broker has the record and has said so. The row does not say it yet.
      ru: Запись есть у брокера, и он это подтвердил. Строка этого ещё не говорит.
  - restart: R1
  - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id
    as: row
    expect: { rows: [[e1, order-7]] }
  - R1: { produce: { topic: orders, key: "${row.key}", value: { event_id: "${row.event_id}" } } }
    expect: { client: ok }
    say:
      en: A new producer instance has a new producer id. The broker cannot tell that it has this event.
      ru: У нового экземпляра producer новый producer id. Брокер не может узнать, что это событие у него уже есть.
  - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${row.event_id}
    expect: { count: 1 }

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
        say:
          en: Without an inbox the second record is a new event to C1.
          ru: Без inbox вторая запись для C1 — новое событие.
      - C1: { commit-offset: 2 }
    end:
      tables:
        orders.outbox: [{ event_id: e1, published_at: "2026-10-03 09:00:00+00" }]
        billing.inbox: []
        billing.biz: [[e1], [e1]]
      log: { orders: { 0: [e1, e1] } }
      offsets: { billing: { orders: { 0: 2 } } }
      violates: [one-row-per-event]
