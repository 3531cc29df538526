id: lesson-commit-lost-in-network
title:
  en: The commit is applied, its reply is lost
  ru: Commit применён, ответ потерян
teaches:
  en: A lost reply leaves the outcome unknown. The offset stays, and the redelivery finds out that the pair is there.
  ru: Потерянный ответ оставляет исход неизвестным. Offset не двигается, и повторная доставка выясняет, что пара уже есть.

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
    fault: { commit: lost-reply }
    expect: { outcome: unknown }
    ask:
      en: PostgreSQL will commit, and its answer will get lost on the way. What does the client know then?
      ru: PostgreSQL выполнит COMMIT, а его ответ потеряется в сети. Что тогда знает клиент?
    say:
      en: PostgreSQL commits, and the answer gets lost on its way.
      ru: PostgreSQL коммитит, а ответ теряется в сети.
  - check:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      offsets:
        history: { tickets.status.v1: { 1: 0 } }
    say:
      en: "The rollback could undo nothing: the pair is in the database, and the offset is where it was."
      ru: "Rollback ничего не смог отменить: пара в базе, offset на прежнем месте."
  - restart: history
  - run: history
    expect: { outcome: already-applied }
    ask:
      en: The outcome was unknown, and the record comes again. How many rows will there be?
      ru: Исход остался неизвестным, и запись приходит снова. Сколько строк будет в базе?
    say:
      en: The record comes again. Compare commit-never-arrived, where the client saw exactly the same.
      ru: "Запись приходит снова. Сравните с commit-never-arrived: там клиент видел в точности то же самое."

end:
  tables:
    history.inbox: [[event-ticket-900]]
    history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
  offsets:
    history: { tickets.status.v1: { 1: 1 } }
  log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
  violates:
    inbox: []
    wrapped-error: [repository-contract]
    unknown-advances: [contiguous-checkpoint]
