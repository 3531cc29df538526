id: duplicate-900
title:
  en: The same event arrives twice
  ru: Одно событие приходит дважды
teaches:
  en: >-
    Two deliveries, one row. The inbox remembers the id of each handled event, so the consumer skips a repeat, whether
    it or the sender has crashed.
  ru: >-
    Доставок две, строка одна. Inbox помнит id обработанных событий, поэтому консьюмер пропускает повтор, кто бы ни
    упал: отправитель или он сам.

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
      en: Support ticket 42 is resolved. A program named history must store that once.
      ru: Заявка в поддержку (тикет 42) решена. Программа history запишет это в базу.
  - crash: publisher
    say:
      en: The event is still in the sender's saved to-do list, so it is sent again.
      ru: Отправитель не успел вычеркнуть событие из своего списка и пошлёт его снова.
  - restart: publisher
  - publisher: { produce: event-ticket-900 }
    say:
      en: "To spot repeats, history keeps the ids of handled events in a table: inbox."
      ru: Чтобы узнать повтор, history хранит id обработанных событий в таблице inbox.
  - run: history
    expect: { outcome: applied }
    say:
      en: One SQL commit stored the id (a marker) and the data. Then the offset moved.
      ru: Один SQL-коммит сохранил и id (маркер), и данные. Потом сдвинулся offset.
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
