# `check` repeats each branch with one fault at one statement of its last step.
id: each-fault
title:
  en: Every fault on one delivery, one at a time
  ru: Каждый одиночный сбой в одной доставке
teaches:
  en: Whichever statement fails, the reported outcome must be accurate, and after redelivery the event must be stored exactly once.
  ru: Какой бы запрос ни упал, обработчик должен верно сообщить результат, а после повторной доставки событие должно быть сохранено ровно один раз.

databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 1 }
  tickets.status.dlq: { partitions: 1 }
groups:
  history: { topic: tickets.status.v1, reset: earliest, dead-letter: tickets.status.dlq }
processes:
  history: { program: history, group: history, database: history, on-unknown: seek-back }
invariants:
  - one-row-per-event
  - marker-with-row
  - honest-outcome
  - repository-contract
  - no-lost-event
  - drained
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
      changed_at: "2026-10-03T08:05:00Z"

steps:
  - publisher: { produce: event-ticket-900 }
  - run: history
branches:
  new-event:
    steps:
      - publisher: { produce: event-ticket-901 }
      - run: history
  duplicate:
    steps:
      - publisher: { produce: event-ticket-900 }
      - run: history
