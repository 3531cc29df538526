id: lesson-crash-before-offset-commit
title:
  en: A crash before the offset commit
  ru: Падение перед подтверждением offset
teaches:
  en: The database has the event, the group does not know it. The redelivery finds the marker, and the history row needs no repair.
  ru: База уже содержит событие, а группа об этом не знает. Повторная доставка находит маркер, и строку истории править не нужно.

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
      en: The pair is committed in PostgreSQL. The process dies before it can tell Kafka so.
      ru: Пара закоммичена в PostgreSQL. Процесс падает раньше, чем успевает сообщить об этом Kafka.
  - restart: history
    say:
      en: The group still stands at offset 0, so the restarted process reads from there.
      ru: Группа по-прежнему стоит на offset 0, поэтому перезапущенный процесс читает с него.
  - run: history
    expect: { outcome: already-applied }
    ask:
      en: The same record comes again. How many rows will history_events have?
      ru: Та же запись приходит снова. Сколько строк будет в history_events?
    say:
      en: The same record comes again, with the same event_id.
      ru: Та же запись приходит снова, с тем же event_id.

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
