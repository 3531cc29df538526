id: case-c01-claim-first
title:
  en: Claim first, work later
  ru: Сначала маркер, потом работа
teaches:
  en: A marker that is committed before the work says "done" of work that may never happen. One crash drops one event in silence.
  ru: Маркер, закоммиченный до работы, говорит «сделано» о работе, которой может и не быть. При каждом таком падении молча теряется одно событие.

databases:
  billing:
    schema: |
      CREATE TABLE inbox (
        consumer text NOT NULL,
        event_id text NOT NULL,
        status text NOT NULL DEFAULT 'done',
        PRIMARY KEY (consumer, event_id)
      );
      CREATE TABLE biz (event_id text NOT NULL);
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
  - marker-with-row
  - no-lost-event
  - honest-outcome
  - drained

steps:
  - publisher: { produce: e1 }
  - C1: fetch
    as: record
    expect: { records: [e1] }

branches:
  claim-first:
    title: { en: the marker has a transaction of its own, ru: у маркера своя транзакция }
    steps:
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
        say:
          en: The marker is committed before the handler has done anything.
          ru: Маркер закоммичен раньше, чем обработчик что-либо сделал.
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
        fault: crash-before
      - restart: C1
      - C1: fetch
        as: record
        expect: { records: [e1] }
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 0 }
        concludes: already-applied
        say:
          en: No row came back. What does C1 conclude, and is it true?
          ru: Строка не вернулась. Какой вывод делает C1 и верен ли он?
      - C1: { commit-offset: 1 }
    end:
      tables:
        billing.inbox: [[billing, e1, done]]
        billing.biz: []
      offsets: { billing: { orders: { 0: 1 } } }
      violates: [marker-with-row, no-lost-event, honest-outcome]
  deleted-on-error:
    title: { en: the marker is deleted on error, ru: при ошибке маркер удаляется }
    steps:
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
        fault: { error: 40001 }
      - C1: DELETE FROM inbox WHERE consumer = 'billing' AND event_id = ${record.event}
        fault: crash-before
        say:
          en: The handler failed and C1 was about to take the marker back. A kill leaves no time for that.
          ru: Обработчик упал с ошибкой, и C1 собирался убрать маркер. Kill не оставляет на это времени.
      - restart: C1
      - C1: fetch
        as: record
        expect: { records: [e1] }
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 0 }
        concludes: already-applied
      - C1: { commit-offset: 1 }
    end:
      tables:
        billing.inbox: [[billing, e1, done]]
        billing.biz: []
      offsets: { billing: { orders: { 0: 1 } } }
      violates: [marker-with-row, no-lost-event, honest-outcome]
  same-transaction:
    title: { en: marker and work in one transaction, ru: маркер и работа в одной транзакции }
    steps:
      - C1: BEGIN
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
        fault: crash-before
        say:
          en: The crash rolls the marker back with the work.
          ru: Падение откатывает маркер вместе с работой.
      - restart: C1
      - C1: fetch
        as: record
        expect: { records: [e1] }
      - C1: BEGIN
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
      - C1: COMMIT
        concludes: applied
      - C1: { commit-offset: 1 }
    end:
      tables:
        billing.inbox: [[billing, e1, done]]
        billing.biz: [[e1]]
      offsets: { billing: { orders: { 0: 1 } } }
      violates: []
  pending-then-done:
    title: { en: "the marker has two states", ru: "у маркера два состояния" }
    steps:
      - C1: INSERT INTO inbox (consumer, event_id, status) VALUES ('billing', ${record.event}, 'pending') ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
        fault: crash-before
      - restart: C1
      - C1: fetch
        as: record
        expect: { records: [e1] }
      - C1: SELECT status FROM inbox WHERE consumer = 'billing' AND event_id = ${record.event}
        expect: { rows: [[pending]] }
        say:
          en: Pending is no "done". C1 takes the work up again, and must know that nobody else is still at it (case C15).
          ru: Pending — ещё не «сделано». C1 берётся за работу снова и должен знать, что её не делает кто-то другой (случай C15).
      - C1: BEGIN
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
      - C1: UPDATE inbox SET status = 'done' WHERE consumer = 'billing' AND event_id = ${record.event} AND status = 'pending'
        expect: { count: 1 }
      - C1: COMMIT
        concludes: applied
      - C1: { commit-offset: 1 }
    end:
      tables:
        billing.inbox: [[billing, e1, done]]
        billing.biz: [[e1]]
      offsets: { billing: { orders: { 0: 1 } } }
      violates: []
