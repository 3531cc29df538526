id: case-c09-inbox-forgets-first
title:
  en: The inbox forgets first
  ru: Inbox забывает первым
teaches:
  en: "An inbox is safe while it remembers longer than anything can come again: TTL >= max(log retention, dead-letter retention, offset-reset horizon, outbox replay)."
  ru: "Inbox безопасен, пока помнит дольше, чем что-либо может прийти снова: TTL >= max(хранение лога, хранение dead letters, глубина сброса offset, повтор из outbox)."

databases:
  billing:
    schema: |
      CREATE TABLE inbox (
        consumer text NOT NULL,
        event_id text NOT NULL,
        seen_at timestamptz NOT NULL DEFAULT now(),
        PRIMARY KEY (consumer, event_id)
      );
      CREATE TABLE biz (event_id text NOT NULL);
      CREATE TABLE clocks (clock text PRIMARY KEY, remembers interval NOT NULL);
    roles: { marker: inbox, effect: biz }
    rows:
      clocks:
        - [inbox, 7 days]
        - [log, 7 days]
        - [dead letters, 14 days]
        - [offset reset, 7 days]
        - [outbox replay, 1 day]
  history:
    schema: history
    rows:
      inbox: [[e0]]
      history_events: [[e0, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
topics:
  orders: { partitions: 1, config: { retention.ms: 7d } }
  orders.dlq: { partitions: 1, config: { retention.ms: 14d } }
events:
  e1: { topic: orders, key: order-7, value: { event_id: e1 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
  redrive: { topic: orders.dlq, reset: earliest, committed: { 0: 0 } }
actors:
  C1: { database: billing, group: billing }
  Op: { database: billing, group: redrive }
  Cl: { sessions: { billing: billing, history: history } }
invariants:
  - one-row-per-event
  - no-lost-event
  - name: inbox-remembers-longest
    database: billing
    sql: |
      SELECT other.clock, other.remembers, inbox.remembers AS inbox_ttl
      FROM clocks AS other JOIN clocks AS inbox ON inbox.clock = 'inbox'
      WHERE other.remembers > inbox.remembers
    message:
      en: Something can come again after the inbox has forgotten it (TTL >= max of the other clocks).
      ru: Что-то может прийти снова после того, как inbox его забыл (нужно TTL >= max остальных часов).

steps:
  - publisher: { produce: e1 }
  - C1: fetch
    as: record
    expect: { records: [e1] }
  - C1: BEGIN
  - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
    expect: { count: 1 }
  - C1: INSERT INTO biz (event_id) VALUES (${record.event})
  - C1: COMMIT

branches:
  dead-letter:
    title: { en: a dead letter outlives the inbox row, ru: dead letter переживает строку inbox }
    steps:
      - C1: { produce: { topic: orders.dlq, key: "${record.key}", value: "${record.value}" } }
        say:
          en: What follows the commit fails, and the framework puts the whole message into the dead-letter topic.
          ru: То, что идёт после коммита, не удалось, и фреймворк кладёт всё сообщение в dead-letter топик.
      - C1: { commit-offset: 1 }
      - advance: 8d
      - Cl.billing: DELETE FROM inbox USING clocks WHERE clock = 'inbox' AND seen_at < now() - remembers
        expect: { count: 1 }
        say:
          en: The inbox forgets after 7 days. The dead letter stays for 14.
          ru: Inbox забывает через 7 дней. Dead letter хранится 14.
      - Op: fetch
        as: letter
        expect: { records: [e1] }
      - Op: { produce: { topic: orders, key: "${letter.key}", value: "${letter.value}" } }
      - Op: { commit-offset: 1 }
      - C1: fetch
        as: record
        expect: { records: [{ event: e1, offset: 1 }] }
      - C1: BEGIN
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
        say:
          en: To the inbox this event is new.
          ru: Для inbox это событие новое.
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
      - C1: COMMIT
        concludes: applied
      - C1: { commit-offset: 2 }
    end:
      tables:
        billing.inbox: [{ consumer: billing, event_id: e1, seen_at: "2026-10-11 09:00:00+00" }]
        billing.biz: [[e1], [e1]]
      log: { orders: { 0: [{ event: e1, offset: 1 }] }, orders.dlq: { 0: [e1] } }
      offsets: { billing: { orders: { 0: 2 } }, redrive: { orders.dlq: { 0: 1 } } }
      violates: [one-row-per-event, inbox-remembers-longest]
  offset-reset:
    title: { en: the offsets are reset to earliest, ru: offset сброшен на earliest }
    steps:
      - C1: { commit-offset: 1 }
      - Op: UPDATE clocks SET remembers = interval '5 days' WHERE clock = 'inbox'
        say:
          en: The table has grown, and somebody shortens the TTL to 5 days. The log keeps 7.
          ru: Таблица выросла, и кто-то сокращает TTL до 5 дней. Лог хранит 7.
      - advance: 6d
      - Cl.billing: DELETE FROM inbox USING clocks WHERE clock = 'inbox' AND seen_at < now() - remembers
        expect: { count: 1 }
      - C1: { seek: { offset: 0 } }
        say:
          en: The operator resets the group to earliest, to have everything read once more.
          ru: Оператор сбрасывает группу на earliest, чтобы всё прочитать ещё раз.
      - C1: fetch
        as: record
        expect: { records: [{ event: e1, offset: 0 }] }
      - C1: BEGIN
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
      - C1: COMMIT
        concludes: applied
    end:
      tables:
        billing.inbox: [{ consumer: billing, event_id: e1, seen_at: "2026-10-09 09:00:00+00" }]
        billing.biz: [[e1], [e1]]
      log: { orders: { 0: [e1] }, orders.dlq: { 0: [] } }
      offsets: { billing: { orders: { 0: 1 } } }
      violates: [one-row-per-event, inbox-remembers-longest]
  safe-ttl:
    title: { en: the inbox remembers longest, ru: inbox помнит дольше всех }
    steps:
      - Op: UPDATE clocks SET remembers = interval '14 days' WHERE clock = 'inbox'
        expect: { count: 1 }
      - C1: { produce: { topic: orders.dlq, key: "${record.key}", value: "${record.value}" } }
      - C1: { commit-offset: 1 }
      - advance: 8d
      - Cl.billing: DELETE FROM inbox USING clocks WHERE clock = 'inbox' AND seen_at < now() - remembers
        expect: { count: 0 }
      - Op: fetch
        as: letter
        expect: { records: [e1] }
      - Op: { produce: { topic: orders, key: "${letter.key}", value: "${letter.value}" } }
      - Op: { commit-offset: 1 }
      - C1: fetch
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
        billing.inbox: [{ consumer: billing, event_id: e1, seen_at: "2026-10-03 09:00:00+00" }]
        billing.biz: [[e1]]
      log: { orders: { 0: [{ event: e1, offset: 1 }] }, orders.dlq: { 0: [e1] } }
      offsets: { billing: { orders: { 0: 2 } }, redrive: { orders.dlq: { 0: 1 } } }
      violates: []
  built-in-schema:
    title: { en: a foreign key refuses the clean-up, ru: внешний ключ не даёт почистить }
    steps:
      - C1: { commit-offset: 1 }
      - Cl.history: DELETE FROM inbox WHERE event_id = 'e0'
        expect: { error: "23503", constraint: history_events_event_id_fkey }
        say:
          en: In the built-in schema the history row refers to its marker, so this inbox never forgets.
          ru: Во встроенной схеме строка истории ссылается на маркер, поэтому этот inbox ничего не забывает.
    end:
      tables:
        billing.inbox: [{ consumer: billing, event_id: e1, seen_at: "2026-10-03 09:00:00+00" }]
        billing.biz: [[e1]]
        history.inbox: [[e0]]
      log: { orders.dlq: { 0: [] } }
      offsets: { billing: { orders: { 0: 1 } } }
      violates: [inbox-remembers-longest]
