id: lesson-offset-before-commit
title:
  en: The offset is committed before the database
  ru: Offset подтверждён до commit в базе
teaches:
  en: "Offset first, then the work: a crash in between, and the restarted group reads past an event that nobody has stored."
  ru: "Сначала offset, потом работа: падение между ними — и после рестарта группа читает уже за событием, которое никто не сохранил."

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
  history: { program: history, variant: offset-first, group: history, database: history }
invariants:
  - no-lost-event
  - contiguous-checkpoint
  - repository-contract
  - drained

steps:
  - publisher: { produce: event-ticket-900 }
  - run: history
    fault: { commit: crash-before }
    say:
      en: The group has moved to offset 1. The process dies before COMMIT, and PostgreSQL rolls back.
      ru: Группа уже перешла на offset 1. Процесс падает перед COMMIT, и PostgreSQL откатывает транзакцию.
  - restart: history
  - run: history
    ask:
      en: The log still keeps the record at offset 0. Will the group read it?
      ru: Запись с offset 0 ещё хранится в логе. Прочитает ли её группа?
    say:
      en: The group goes on from its committed offset.
      ru: Группа продолжает с сохранённого offset.

end:
  tables:
    history.inbox: []
    history.history_events: []
  offsets:
    history: { tickets.status.v1: { 1: 1 } }
  log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
  violates:
    offset-first: [no-lost-event, contiguous-checkpoint]
    inbox: []
