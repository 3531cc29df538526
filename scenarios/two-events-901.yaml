id: two-events-901
title:
  en: Two events of one ticket
  ru: Два события одного тикета
intro:
  en: >-
    A support agent resolves ticket-42 and closes it a minute later. Her manager relies on the history service to see
    what happened to the ticket.
  ru: >-
    Сотрудница поддержки решает ticket-42, а через минуту закрывает его. Что было с тикетом, её руководитель узнаёт
    только из сервиса history.
teaches:
  en: >-
    Two events share a ticket, a key and a partition, and history stores both. The deduplication key is the event_id:
    nothing else distinguishes a duplicate from a new event.
  ru: У двух событий общие тикет, ключ и партиция, но history сохранил оба. Ключ дедупликации — только event_id.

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
  event-ticket-901:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-901
      ticket_id: ticket-42
      from_status: resolved
      to_status: closed
      changed_at: "2026-10-03T08:01:00Z"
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
      en: ticket-42 goes from open to resolved. The record key is the ticket_id.
      ru: ticket-42 переходит из open в resolved. Ключ записи — ticket_id.
  - publisher: { produce: event-ticket-901 }
    say:
      en: Then ticket-42 is closed. Records with the same key share a partition.
      ru: Потом ticket-42 закрывают. Ключ тот же, значит, и партиция та же.
  - run: history
    expect: { outcome: applied }
  - run: history
    expect: { outcome: applied }
    ask:
      question:
        en: Event 901 has the same key and ticket_id as event 900. What will history do with it?
        ru: У события 901 те же ключ и ticket_id, что у 900. Что с ним сделает history?
      answers:
        - { en: Skip it as a duplicate, ru: Пропустит как дубль }
        - { en: Overwrite the row of ticket-42, ru: Перезапишет строку ticket-42 }
        - { en: Add a second row for ticket-42, ru: Добавит вторую строку для ticket-42 }
      right: 3
      because:
        en: Its event_id is new, and ticket_id is not unique in history_events.
        ru: Такого event_id ещё не было, а ticket_id в history_events может повторяться.

end:
  tables:
    history.inbox: [[event-ticket-900], [event-ticket-901]]
    history.history_events:
      - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
      - [event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]
  offsets:
    history: { tickets.status.v1: { 1: 2 } }
  log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
  violates: []
