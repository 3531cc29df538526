id: duplicate-900
title:
  en: The same event arrives twice
  ru: Одно событие приходит дважды
intro:
  en: >-
    A support agent resolves ticket-42, and Kafka delivers the event to the history service twice. An extra row would
    count her work twice in the team's report.
  ru: >-
    Сотрудница поддержки решает ticket-42, а сервис history получает это событие из Kafka дважды. Если появится лишняя
    строка, в отчёте будет два тикета.
teaches:
  en: >-
    A retry duplicated the event: this is at-least-once delivery. history is an idempotent consumer: it saves the event
    id with the row, and skips known ids.
  ru: >-
    Ретрай создал дубль: это доставка at-least-once. Но консьюмер идемпотентен: он сохраняет id события вместе со
    строкой и пропускает повторы.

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
  - crash: publisher
    say:
      en: It has not marked the event as sent yet, so it will send the event again.
      ru: Он не успел отметить, что событие отправлено, и поэтому отправит его снова.
  - restart: publisher
  - publisher: { produce: event-ticket-900 }
  - run: history
    expect: { outcome: applied }
    say:
      en: The inbox table holds the ids of processed events. tryInbox adds a new id.
      ru: В таблице inbox хранятся id обработанных событий. tryInbox добавляет новый.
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
