id: lesson-history-first-refused
title:
  en: The history row is committed first
  ru: Строка истории коммитится первой
teaches:
  en: The foreign key refuses a history row without a marker. Nothing wrong is stored, but the event never is either.
  ru: Внешний ключ отклоняет строку истории без маркера. Неверных данных в базе не появляется, но и событие не сохраняется никогда.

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
  history: { program: history, variant: split-history-first, group: history, database: history }
invariants:
  - no-lost-event
  - drained

steps:
  - publisher: { produce: event-ticket-900 }
  - run: history
    expect: { outcome: unknown }
    ask:
      en: The history row goes first, in a transaction of its own. Can it be stored before its marker?
      ru: Первой, отдельной транзакцией, пишется строка истории. Может ли она сохраниться раньше своего маркера?
    say:
      en: history_events.event_id refers to a marker that is not there yet.
      ru: history_events.event_id ссылается на маркер, которого ещё нет.
  - restart: history
  - run: history
    expect: { outcome: unknown }
    say:
      en: Another delivery meets the same foreign key.
      ru: Повторная доставка упирается в тот же внешний ключ.

end:
  tables:
    history.inbox: []
    history.history_events: []
  offsets:
    history: { tickets.status.v1: { 1: 0 } }
  log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
  violates:
    split-history-first: [drained]
    inbox: []
