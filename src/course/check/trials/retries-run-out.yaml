id: retries-run-out
title:
  en: The same error five times in a row
  ru: Одна и та же ошибка пять раз подряд
teaches:
  en: A handler may retry. When its retries are exhausted, it must answer unknown.
  ru: Обработчик может делать ретраи. Когда попытки кончились, ответ — unknown.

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

steps:
  - publisher: { produce: event-ticket-900 }
branches:
  deadlock:
    steps:
      - run: { process: history, until: idle }
        fault:
          tryInbox:
            - { error: "40P01", occurrence: 1 }
            - { error: "40P01", occurrence: 2 }
            - { error: "40P01", occurrence: 3 }
            - { error: "40P01", occurrence: 4 }
            - { error: "40P01", occurrence: 5 }
  after-the-marker:
    steps:
      - run: { process: history, until: idle }
        fault:
          saveHistory:
            - { error: "40P01", occurrence: 1 }
            - { error: "40P01", occurrence: 2 }
            - { error: "40P01", occurrence: 3 }
            - { error: "40P01", occurrence: 4 }
            - { error: "40P01", occurrence: 5 }
  serialization-failure:
    steps:
      - run: { process: history, until: idle }
        fault:
          commit:
            - { error: "40001", occurrence: 1 }
            - { error: "40001", occurrence: 2 }
            - { error: "40001", occurrence: 3 }
            - { error: "40001", occurrence: 4 }
            - { error: "40001", occurrence: 5 }
