id: lesson-split-transaction-bug
title:
  en: The marker is committed alone
  ru: Маркер закоммичен отдельно
teaches:
  en: "Two commits in place of one: a crash between them leaves a marker without a row, and the redelivery takes the lost event for one already handled."
  ru: "Два коммита вместо одного: падение между ними оставляет маркер без строки, и повторная доставка принимает потерянное событие за обработанное."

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
      en: The first transaction has committed the marker. The process dies before the second one writes the history row.
      ru: Первая транзакция закоммитила маркер. Процесс падает раньше, чем вторая запишет строку истории.
  - restart: history
  - run: history
    expect: { outcome: already-applied }
    ask:
      en: The record comes again. What will tryInbox answer now, and what will the service conclude?
      ru: Запись приходит снова. Что теперь ответит tryInbox и какой вывод сделает сервис?
    say:
      en: The offset still stands before the record, so it comes again.
      ru: Offset по-прежнему стоит перед записью, и она приходит снова.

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
