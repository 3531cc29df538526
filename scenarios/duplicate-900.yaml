id: duplicate-900
title:
  en: The same event arrives twice
  ru: Одно событие приходит дважды
teaches:
  en: >-
    Two deliveries, one row. At-least-once delivery causes duplicates, so an idempotent consumer stores each event id in
    an inbox and skips known ids.
  ru: >-
    Доставок две, строка одна. При at-least-once дубли неизбежны, поэтому идемпотентный консьюмер хранит id событий в
    inbox и пропускает повторы.

databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 3 }
events:
  event-ticket-900:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-900
      ticket_id: ticket-42
      from_status: open
      to_status: resolved
      changed_at: "2026-10-03T08:00:00Z"
groups:
  history: { topic: tickets.status.v1, reset: earliest }
processes:
  history: { program: history, variant: inbox, group: history, database: history }
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome
  - repository-contract
  - drained

steps:
  - publisher: { produce: event-ticket-900 }
    say:
      en: "As in lesson 2, an inbox helps Boris: history must store his ticket once."
      ru: "Как в уроке 2, Бориса спасёт inbox: history должен записать тикет один раз."
  - crash: publisher
    say:
      en: "New: the sender causes the duplicate. It had not marked the event as sent."
      ru: "Новое: дубль создаст отправитель. Он не успел отметить, что событие ушло."
  - restart: publisher
  - publisher: { produce: event-ticket-900 }
    say:
      en: "The inbox stores each event id, as a marker. New: we call that step tryInbox."
      ru: "В inbox пишется маркер — id события. Новое: этот шаг назовём tryInbox."
  - run: history
    expect: { outcome: applied }
    say:
      en: In short form, tryInbox is the marker's INSERT, and saveHistory the data's.
      ru: В краткой форме tryInbox — это INSERT маркера, а saveHistory — INSERT данных.
  - run: history
    expect: { outcome: already-applied }
    ask:
      question:
        en: What will history do with the second copy, at offset 1?
        ru: Что сделает history со второй копией (offset 1)?
      answers:
        - { en: Store a second row and commit the offset, ru: Запишет вторую строку и закоммитит offset }
        - { en: Store nothing and commit the offset, ru: Ничего не запишет и закоммитит offset }
        - { en: Fail on the primary key and retry, ru: Упадёт на первичном ключе и пойдёт в retry }
      right: 2
      because:
        en: The inbox already has this id.
        ru: Этот id уже есть в inbox.

end:
  tables:
    history.inbox: [[event-ticket-900]]
    history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
  offsets:
    history: { tickets.status.v1: { 1: 2 } }
  log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-900], 2: [] } }
  violates:
    inbox: []
    no-inbox: [one-row-per-event, marker-with-row]
    no-rows-is-error: [repository-contract, drained]
    save-after-false: [repository-contract, drained]
    rollback-after-commit: [repository-contract]
    no-rollback: [repository-contract]
