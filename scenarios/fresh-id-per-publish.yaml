id: fresh-id-per-publish
title:
  en: A new event_id with each publish
  ru: Новый event_id при каждой отправке
intro:
  en: >-
    An agent has resolved ticket-42, and the team's report must count it once. The relay's developer believes that every
    message needs a unique id.
  ru: >-
    Поддержка решила ticket-42, и в отчёт он должен попасть один раз. А разработчик relay считает, что каждому сообщению
    нужен уникальный id.
teaches:
  en: >-
    The relay gave each copy its own event_id, so the inbox missed the duplicate and one status change became two rows.
    The event_id is the idempotency key, so generate it once, when the outbox row is written.
  ru: >-
    Relay выдал каждой копии свой event_id, поэтому inbox не заметил дубль: смена статуса одна, а строк две. event_id —
    это ключ идемпотентности: генерируйте его один раз, когда пишете строку в outbox.

databases:
  tickets:
    schema: tickets
    rows:
      outbox:
        - event_id: event-ticket-900
          ticket_id: ticket-42
          payload: '{"event_id": "event-ticket-900", "ticket_id": "ticket-42", "from_status": "open", "to_status": "resolved", "changed_at": "2026-10-03T08:00:00Z"}'
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 3 }
groups:
  history: { topic: tickets.status.v1, reset: earliest, committed: { 1: 0 } }
processes:
  relay: { program: relay, variant: fresh-id, database: tickets, topic: tickets.status.v1 }
  history: { program: history, variant: inbox, group: history, database: history }
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - no-phantom-event
  - drained
  - name: one-row-per-fact
    sql: SELECT ticket_id, from_status, to_status, changed_at FROM history_events GROUP BY 1, 2, 3, 4 HAVING count(*) > 1
    database: history
    message: { en: One status change is stored more than once., ru: Одна смена статуса записана несколько раз. }

steps:
  - run: relay
    fault: { mark: crash-before }
    expect: { log: { tickets.status.v1: { 1: [00000000-0000-4000-8000-000000000001] } } }
    say:
      en: This relay ignores the row's event_id and generates a UUID for each send.
      ru: Этот relay не берёт event_id из строки, а генерирует UUID при отправке.
  - run: history
    expect: { outcome: applied }
  - restart: relay
  - run: relay
    expect:
      log: { tickets.status.v1: { 1: [00000000-0000-4000-8000-000000000001, 00000000-0000-4000-8000-000000000002] } }
    say:
      en: The row was left unmarked, so the relay sends it again.
      ru: Строка осталась без отметки, и relay отправляет её ещё раз.
  - run: history
    expect: { outcome: applied }
    ask:
      question:
        en: The second record has the same key, statuses and changed_at as the first. history has an inbox. What will it do?
        ru: У второй записи те же ключ, статусы и changed_at, что у первой. history проверяет inbox. Что он сделает?
      answers:
        - { en: Skip the record as a duplicate, ru: Пропустит запись как дубль }
        - { en: Store a second row for the same change, ru: Запишет ту же смену статуса второй раз }
        - { en: Fail on the primary key of history_events, ru: Упадёт на первичном ключе history_events }
      right: 2
      because:
        en: The inbox compares only the event_id, and this one is new.
        ru: Inbox сравнивает только event_id, а он новый.
  - say:
      en: The invariants also match events by event_id. They count event-ticket-900 as lost and both UUIDs as phantom events.
      ru: Инварианты тоже сверяют события по event_id. Для них event-ticket-900 потеряно, а оба UUID — фантомные события.

end:
  tables:
    tickets.tickets: []
    tickets.outbox: [{ seq: 1, event_id: event-ticket-900, published_at: "2026-10-03 09:00:00+00" }]
    history.inbox: [[00000000-0000-4000-8000-000000000001], [00000000-0000-4000-8000-000000000002]]
    history.history_events:
      - [00000000-0000-4000-8000-000000000001, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
      - [00000000-0000-4000-8000-000000000002, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
  log:
    tickets.status.v1: { 0: [], 1: [00000000-0000-4000-8000-000000000001, 00000000-0000-4000-8000-000000000002], 2: [] }
  offsets: { history: { tickets.status.v1: { 1: 2 } } }
  ledger: []
  violates:
    fresh-id: [no-lost-event, no-phantom-event, one-row-per-fact]
    after-ack: []
    claim: []
