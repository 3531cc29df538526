id: commit-never-arrived
title:
  en: COMMIT never reaches the server
  ru: COMMIT не дошёл до сервера
intro:
  en: >-
    A support agent resolves ticket-42, and the network fails while the history service saves the change. A wrong guess
    about the result could cost the report a ticket.
  ru: >-
    Поддержка решила ticket-42, но, пока history сохраняет событие, рвётся сеть. Если сервис неверно угадает результат,
    в отчёте могут недосчитаться тикета.
teaches:
  en: >-
    COMMIT was lost and nothing was stored, but history saw the same error as after a lost reply: an ambiguous commit.
    It did not commit the offset, so the record was redelivered, and this time the event was stored.
  ru: >-
    COMMIT не дошёл, и ничего не сохранилось, но history получил ту же ошибку, что и при потере ответа (ambiguous
    commit). Offset он не закоммитил, поэтому запись пришла снова, и со второй попытки событие сохранилось.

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
  - check:
      tables:
        history.inbox: []
        history.history_events: []
      offsets:
        history: { tickets.status.v1: { 1: 0 } }
    say:
      en: >-
        history got error 08006, just as in commit-lost-in-network. The error does not say whether the request or the
        reply was lost.
      ru: "Ошибка 08006 та же, что в уроке commit-lost-in-network. По ней не понять, что потерялось: запрос или ответ."
  - restart: history
  - run: history
    expect: { outcome: applied }
    ask:
      question:
        en: In the first attempt tryInbox returned true. Now the record comes again. What will history do?
        ru: В первой попытке tryInbox вернул true. Теперь запись приходит снова. Что сделает history?
      answers:
        - { en: Skip the event as already applied, ru: Пропустит событие как обработанное }
        - { en: Store the event as a new one, ru: Сохранит событие как новое }
        - { en: Resend COMMIT for the old transaction, ru: Повторит COMMIT старой транзакции }
      right: 2
      because:
        en: PostgreSQL noticed the broken connection and rolled back both the marker and the row.
        ru: PostgreSQL заметил обрыв соединения и откатил и маркер, и строку.

end:
  tables:
    history.inbox: [[event-ticket-900]]
    history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
  offsets:
    history: { tickets.status.v1: { 1: 1 } }
  log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
  violates:
    inbox: []
    unknown-advances: [no-lost-event, contiguous-checkpoint]
    wrapped-error: [repository-contract]
