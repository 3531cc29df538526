id: lesson-commit-never-arrived
title:
  en: The commit never arrives
  ru: Commit не доходит до сервера
teaches:
  en: For the client this is the same as a lost reply. The redelivery applies the event, because nothing was stored.
  ru: Для клиента это неотличимо от потерянного ответа. Повторная доставка применяет событие, потому что ничего не было сохранено.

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
    fault: { commit: lost-request }
    expect: { outcome: unknown }
    say:
      en: COMMIT is lost before PostgreSQL sees it. The server notices the lost connection and rolls back.
      ru: COMMIT теряется раньше, чем его увидит PostgreSQL. Сервер замечает разрыв соединения и откатывает транзакцию.
  - check:
      tables:
        history.inbox: []
        history.history_events: []
      offsets:
        history: { tickets.status.v1: { 1: 0 } }
    say:
      en: The client knows no more than in commit-lost-in-network. The database knows that there is nothing.
      ru: Клиент знает не больше, чем в commit-lost-in-network. База знает, что в ней ничего нет.
  - restart: history
  - run: history
    expect: { outcome: applied }
    ask:
      en: The client has seen the same as in commit-lost-in-network. Will the redelivery end in the same way?
      ru: Клиент видел то же самое, что в commit-lost-in-network. Так же ли закончится повторная доставка?
    say:
      en: The offset has waited, so the event is not lost.
      ru: Offset подождал, поэтому событие не потеряно.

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
    unknown-advances: [no-lost-event, contiguous-checkpoint]
