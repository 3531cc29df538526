id: commit-lost-in-network
title:
  en: The reply to COMMIT is lost
  ru: Ответ на COMMIT потерялся
intro:
  en: >-
    A support agent resolves ticket-42, and the history service must record that exactly once. It keeps the ids of
    processed events in the inbox table.
  ru: >-
    Сотрудница поддержки решает ticket-42, и сервис history должен записать это ровно один раз. Id обработанных событий
    он хранит в таблице inbox.
teaches:
  en: >-
    PostgreSQL stored the event, but its reply was lost. This is an ambiguous commit: history could not know the result,
    so it did not commit the offset. On redelivery, it found the event_id in its inbox and skipped the duplicate.
  ru: >-
    PostgreSQL сохранил событие, но ответ потерялся. Результат коммита неизвестен (ambiguous commit), поэтому history не
    стал коммитить offset. При повторной доставке он нашёл event_id в inbox и пропустил дубль.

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
      question:
        en: >-
          history will write the event to PostgreSQL, but the connection will break before the reply to COMMIT arrives.
          What will history know?
        ru: >-
          history запишет событие в PostgreSQL, но соединение оборвётся раньше, чем придёт ответ на COMMIT. Что будет
          знать history?
      answers:
        - { en: "That the event is stored, since COMMIT was sent", ru: "Что событие сохранено, раз COMMIT отправлен" }
        - { en: "That the event is not stored, since COMMIT failed", ru: "Что событие не сохранено, раз пришла ошибка" }
        - en: Only that the event may or may not be stored
          ru: "Только то, что событие могло сохраниться, а могло и нет"
      right: 3
      because:
        en: A COMMIT that never reached the server would cause the same error.
        ru: Ту же ошибку он получил бы, если бы COMMIT вообще не дошёл до сервера.
  - check:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      offsets:
        history: { tickets.status.v1: { 1: 0 } }
    say:
      en: >-
        We see the rows, but history saw only an error, so its result is "unknown". It leaves the offset at 0: if the
        rows were missing, advancing it would lose the event.
      ru: >-
        Нам видно, что строки на месте, но history получил только ошибку, и его результат — unknown («неизвестно»).
        Offset он не двигает: если бы строк не оказалось, событие бы потерялось.
  - restart: history
    say:
      en: A restart is one way to get the record again.
      ru: Перезапуск — один из способов получить запись ещё раз.
  - run: history
    expect: { outcome: already-applied }
    ask:
      question:
        en: The same record comes again. What will history do?
        ru: Та же запись приходит снова. Что сделает history?
      answers:
        - { en: Store nothing and commit the offset, ru: Ничего не запишет и закоммитит offset }
        - { en: Store a second row and commit the offset, ru: Запишет вторую строку и закоммитит offset }
        - { en: Return unknown again and leave the offset alone, ru: Снова вернёт unknown и не тронет offset }
      right: 1
      because:
        en: The event_id is in inbox, so the first COMMIT did go through.
        ru: Раз event_id есть в inbox, первый COMMIT всё-таки прошёл.

end:
  tables:
    history.inbox: [[event-ticket-900]]
    history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
  offsets:
    history: { tickets.status.v1: { 1: 1 } }
  log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
  violates:
    inbox: []
    unknown-advances: [contiguous-checkpoint]
    wrapped-error: [repository-contract]
