id: split-transaction-bug
title:
  en: The marker is committed alone
  ru: Маркер коммитится отдельно
intro:
  en: >-
    A support agent resolves ticket-42, and gets credit only if the history service records it. A refactoring has just
    split that service's transaction in two.
  ru: >-
    Сотрудница поддержки решила ticket-42, но его зачтут, только если он попадёт в историю. А в сервисе history после
    рефакторинга две транзакции вместо одной.
teaches:
  en: >-
    A crash between two commits left an inbox row (the marker) without a history row. On redelivery, history skipped the
    event as a duplicate, so it was lost. The transactional inbox pattern writes both rows in one transaction.
  ru: >-
    После падения между двумя коммитами остался маркер без строки истории. При повторной доставке history поверил
    маркеру, и событие потерялось. В паттерне transactional inbox маркер и данные пишут в одной транзакции.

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
  history: { program: history, variant: split-inbox-first, group: history, database: history }
invariants:
  - marker-with-row
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome
  - drained

steps:
  - publisher: { produce: event-ticket-900 }
  - run: history
    fault: { saveHistory: crash-before }
    say:
      en: history commits the marker (the event id in the inbox table), then crashes.
      ru: history коммитит маркер (id события в таблице inbox) и сразу падает.
  - restart: history
  - run: history
    expect: { outcome: already-applied }
    ask:
      question:
        en: The record comes again. Its marker is in inbox, but history_events is empty. What will history do?
        ru: Запись приходит снова. Маркер в inbox есть, а в history_events пусто. Что сделает history?
      answers:
        - { en: Add the missing row and commit the offset, ru: Допишет строку и закоммитит offset }
        - { en: Return an error and leave the offset alone, ru: Вернёт ошибку и не тронет offset }
        - { en: Skip the event and commit the offset, ru: Пропустит событие и закоммитит offset }
      right: 3
      because:
        en: history checks only the marker, so the event looks like a duplicate.
        ru: history проверяет только маркер и принимает событие за дубль.

end:
  tables:
    history.inbox: [[event-ticket-900]]
    history.history_events: []
  offsets:
    history: { tickets.status.v1: { 1: 1 } }
  log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
  violates:
    split-inbox-first: [marker-with-row, no-lost-event, honest-outcome]
    inbox: []
