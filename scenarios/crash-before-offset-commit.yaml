id: crash-before-offset-commit
title:
  en: A crash before the offset commit
  ru: Падение перед коммитом offset
intro:
  en: >-
    A support agent resolves ticket-42, and the history service crashes while it handles the event. An extra row would
    count her work twice in the team's report.
  ru: >-
    Сотрудница поддержки решает ticket-42, а сервис history падает, обрабатывая это событие. Если появится лишняя
    строка, в отчёте тикет посчитают дважды.
teaches:
  en: >-
    history stored the event and crashed before it committed the offset, so Kafka redelivered the record. This is
    at-least-once delivery. The inbox prevented a second row, which makes history an idempotent consumer.
  ru: >-
    history сохранил событие, но упал до коммита offset и поэтому прочитал запись снова: это доставка at-least-once.
    Благодаря inbox консьюмер идемпотентен, и дубля не появилось.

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
  history: { topic: tickets.status.v1, reset: earliest, committed: { 1: 0 } }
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
  - run: history
    fault: { commit-offset: crash-before }
    expect: { outcome: applied }
    say:
      en: "Two separate commits: first the rows in PostgreSQL, then the offset in Kafka."
      ru: "Коммитов два: сначала строки в PostgreSQL, потом offset в Kafka."
  - restart: history
  - run: history
    expect: { outcome: already-applied }
    ask:
      question:
        en: The crash has wiped history's memory, and the same record comes again. What will history do?
        ru: После падения в памяти у history пусто, а запись приходит снова. Что он сделает?
      answers:
        - { en: Store nothing and commit the offset, ru: Ничего не запишет и закоммитит offset }
        - { en: Store a second row and commit the offset, ru: Запишет вторую строку и закоммитит offset }
        - { en: Undo the first attempt and store the row again, ru: Отменит первую попытку и запишет строку заново }
      right: 1
      because:
        en: The marker (the inbox row with this event_id) survived the crash.
        ru: Маркер, то есть строка с этим event_id в inbox, пережил падение.

end:
  tables:
    history.inbox: [[event-ticket-900]]
    history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
  offsets:
    history: { tickets.status.v1: { 1: 1 } }
  log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
  violates:
    inbox: []
    no-inbox: [one-row-per-event, marker-with-row]
