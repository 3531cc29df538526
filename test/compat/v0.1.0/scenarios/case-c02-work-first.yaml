id: case-c02-work-first
title:
  en: Work first, mark later
  ru: Сначала работа, потом маркер
teaches:
  en: The mirror image of the early marker. A crash between the two commits leaves work without a marker, and the redelivery does it again.
  ru: Зеркальное отражение раннего маркера. Падение между двумя коммитами оставляет работу без маркера, и повторная доставка делает её ещё раз.

databases:
  billing:
    schema: ./consumer.sql
    roles: { marker: inbox, effect: biz }
topics:
  orders: { partitions: 1 }
events:
  e1: { topic: orders, key: order-7, value: { event_id: e1 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  C1: { database: billing, group: billing }
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - drained

steps:
  - publisher: { produce: e1 }
  - C1: fetch
    as: record
    expect: { records: [e1] }

branches:
  work-first:
    title: { en: the work has a transaction of its own, ru: у работы своя транзакция }
    steps:
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        fault: crash-before
        say:
          en: The work is committed. The crash comes before the marker.
          ru: Работа закоммичена. Падение приходит раньше маркера.
      - restart: C1
      - C1: fetch
        as: record
        expect: { records: [e1] }
      - C1: SELECT count(*) AS seen FROM inbox WHERE consumer = 'billing' AND event_id = ${record.event}
        expect: { rows: [[0]] }
        say:
          en: No marker. To C1 the event is new.
          ru: Маркера нет. Для C1 событие новое.
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
        concludes: applied
      - C1: { commit-offset: 1 }
    end:
      tables:
        billing.inbox: [[billing, e1]]
        billing.biz: [[e1], [e1]]
      offsets: { billing: { orders: { 0: 1 } } }
      violates: [one-row-per-event]
  same-transaction:
    title: { en: work and marker in one transaction, ru: работа и маркер в одной транзакции }
    steps:
      - C1: BEGIN
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        fault: crash-before
      - restart: C1
      - C1: fetch
        as: record
        expect: { records: [e1] }
      - C1: BEGIN
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
        say:
          en: In one transaction the order of the two does not matter. Only 0 rows here would mean a rollback.
          ru: "В одной транзакции порядок не важен. Только 0 строк означали бы здесь откат."
      - C1: COMMIT
        concludes: applied
      - C1: { commit-offset: 1 }
    end:
      tables:
        billing.inbox: [[billing, e1]]
        billing.biz: [[e1]]
      offsets: { billing: { orders: { 0: 1 } } }
      violates: []
