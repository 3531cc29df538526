id: duplicate-900
title:
  en: The same event arrives twice
  ru: Одно событие приходит дважды
teaches:
  en: >-
    Two deliveries, one row. Here the sender crashed, but the same inbox cures a consumer's crash too: see the lesson
    crash-before-offset-commit.
  ru: >-
    Доставок две, строка одна. Здесь упал отправитель, но тот же inbox спасает и при падении консьюмера: см. урок
    crash-before-offset-commit.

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
      en: The sender, publisher, reports that support ticket 42 is resolved.
      ru: Отправитель (publisher) сообщает, что тикет 42 — заявка в поддержку — решён.
  - crash: publisher
    say:
      en: It has not yet noted that the event is sent, so it will send it again.
      ru: Он не успел отметить, что событие отправлено, и поэтому отправит его снова.
  - restart: publisher
  - publisher: { produce: event-ticket-900 }
    say:
      en: To spot repeats, the service history notes each id (a marker) in its inbox.
      ru: Против повторов сервис history пишет id события (маркер) в таблицу inbox.
  - run: history
    expect: { outcome: applied }
    say:
      en: commit stores marker and row at once; commit-offset moves Kafka's bookmark.
      ru: commit разом сохраняет маркер и строку, а commit-offset — закладку в Kafka.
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
        en: The marker is already in inbox.
        ru: Маркер уже есть в inbox.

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
