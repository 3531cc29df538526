id: history-first-refused
title:
  en: The history row goes before the marker
  ru: Сначала строка истории, потом маркер
intro:
  en: >-
    After losing an event, the history team swaps the order of its two transactions. Now an agent resolves ticket-42,
    and her manager expects to see that in the report.
  ru: >-
    Потеряв событие, команда history поменяла две свои транзакции местами. Теперь поддержка решает ticket-42, и
    руководитель ждёт его в отчёте.
teaches:
  en: >-
    Swapping the two transactions does not help: the foreign key rejects a history row without a marker. No bad data is
    stored, but every delivery fails, and the committed offset never moves. A transactional inbox needs both writes in
    one transaction.
  ru: >-
    Переставить две транзакции местами не выйдет: внешний ключ не пускает строку истории без маркера. Данные целы, но
    каждая доставка кончается ошибкой, и закоммиченный offset стоит на месте. Для transactional inbox обе вставки должны
    быть в одной транзакции.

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
      question:
        en: >-
          This version of history writes the row first, and the marker in a second transaction. history_events.event_id
          references inbox. What will be stored?
        ru: >-
          Эта версия history сначала пишет строку истории, а второй транзакцией маркер. history_events.event_id
          ссылается на inbox. Что сохранится?
      answers:
        - { en: Both the row and the marker, ru: "И строка, и маркер" }
        - { en: Neither the row nor the marker, ru: "Ни строка, ни маркер" }
        - { en: "The row, but not the marker", ru: Строка без маркера }
      right: 2
      because:
        en: The foreign key needs the marker first, so the INSERT fails and history stops there.
        ru: Внешний ключ отклоняет строку без маркера, и до второй транзакции дело не доходит.
  - restart: history
  - run: history
    expect: { outcome: unknown }
    say:
      en: "A retry cannot help: the order of the writes is still wrong."
      ru: "Ретрай не поможет: порядок вставок всё тот же."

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
