id: lesson-storage-unavailable
title:
  en: The storage is unavailable
  ru: Хранилище недоступно
teaches:
  en: An error of begin, tryInbox or saveHistory leaves the outcome unknown and nothing in the database. The offset stays, and the redelivery applies the event.
  ru: При ошибке begin, tryInbox или saveHistory исход неизвестен, а в базе ничего нет. Offset не двигается, и повторная доставка применяет событие.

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

branches:
  begin:
    title:
      en: begin fails
      ru: ошибка в begin
    steps:
      - run: history
        fault: { begin: { error: 53300 } }
        expect:
          outcome: unknown
          tables: { history.inbox: [], history.history_events: [] }
          offsets: { history: { tickets.status.v1: { 1: 0 } } }
        say:
          en: PostgreSQL has no connection left. There is no transaction, so there is nothing to roll back.
          ru: У PostgreSQL не осталось свободных соединений. Транзакции нет, поэтому и откатывать нечего.
      - restart: history
      - run: history
        expect: { outcome: applied }
        ask:
          en: The group still stands at offset 0, and the storage is back. What will tryInbox answer?
          ru: Группа по-прежнему стоит на offset 0, хранилище снова доступно. Что ответит tryInbox?
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      offsets:
        history: { tickets.status.v1: { 1: 1 } }
      violates:
        inbox: []
        wrapped-error: [repository-contract]
        unknown-advances: [no-lost-event, contiguous-checkpoint]
  try-inbox:
    title:
      en: tryInbox fails
      ru: ошибка в tryInbox
    steps:
      - run: history
        fault: { tryInbox: { error: 57P01 } }
        expect:
          outcome: unknown
          tables: { history.inbox: [], history.history_events: [] }
          offsets: { history: { tickets.status.v1: { 1: 0 } } }
        say:
          en: The server is being shut down and ends the session. The client's rollback has nowhere to go, and PostgreSQL has rolled back by itself.
          ru: Сервер останавливают, и он завершает сессию. Rollback клиента отправить уже некуда, PostgreSQL откатил транзакцию сам.
      - restart: history
      - run: history
        expect: { outcome: applied }
        ask:
          en: The attempt was to insert a marker. Will the redelivery find one?
          ru: Прошлая попытка вставляла маркер. Найдёт ли его повторная доставка?
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      offsets:
        history: { tickets.status.v1: { 1: 1 } }
      violates:
        inbox: []
        wrapped-error: [repository-contract]
        unknown-advances: [no-lost-event, contiguous-checkpoint]
        no-rollback: [repository-contract]
  save-history:
    title:
      en: saveHistory fails
      ru: ошибка в saveHistory
    steps:
      - run: history
        fault: { saveHistory: { error: 53100 } }
        expect:
          outcome: unknown
          tables: { history.inbox: [], history.history_events: [] }
          offsets: { history: { tickets.status.v1: { 1: 0 } } }
        say:
          en: The marker was inserted, then the disk is full. The rollback takes the marker back with everything else.
          ru: Маркер уже вставлен, и тут кончается место на диске. Rollback убирает маркер вместе со всем остальным.
      - restart: history
      - run: history
        expect: { outcome: applied }
        ask:
          en: tryInbox has answered true once already. What does it answer now?
          ru: Один раз tryInbox уже ответил true. Что он ответит теперь?
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      offsets:
        history: { tickets.status.v1: { 1: 1 } }
      violates:
        inbox: []
        wrapped-error: [repository-contract]
        unknown-advances: [no-lost-event, contiguous-checkpoint]
        no-rollback: [repository-contract]
        split-inbox-first: [marker-with-row, no-lost-event, honest-outcome]
