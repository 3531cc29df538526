id: again-without-restart
title:
  en: A failed record is redelivered without a restart
  ru: Запись после сбоя приходит снова без перезапуска
teaches:
  en: The process keeps its memory and connections, so state left over from a failure must not affect the next delivery.
  ru: Память и соединения процесса остаются прежними, и последствия прошлого сбоя не должны мешать новой доставке.

databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 1 }
  tickets.status.dlq: { partitions: 1 }
groups:
  history: { topic: tickets.status.v1, reset: earliest, dead-letter: tickets.status.dlq }
processes:
  history: { program: history, group: history, database: history }
invariants:
  - one-row-per-event
  - marker-with-row
  - honest-outcome
  - repository-contract
  - name: valid-events-stored
    database: history
    sql: >-
      SELECT event_id FROM (VALUES ('event-ticket-900'), ('event-ticket-901')) AS sent (event_id)
      WHERE event_id NOT IN (SELECT event_id FROM history_events)
    message:
      en: A valid event has no row, although the database worked when the event was delivered.
      ru: У валидного события нет строки, хотя при его доставке база работала.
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
  - publisher: { produce: event-ticket-901 }
branches:
  after-a-later-record:
    steps:
      - run: history
        fault: { tryInbox: lost-request }
      - run: history
      - history: { seek: { partition: 0, offset: 0 } }
      - run: { process: history, until: idle }
  session-killed:
    steps:
      - run: history
      - kill-session: history
      - run: history
      - history: { seek: { partition: 0, offset: 0 } }
      - run: { process: history, until: idle }
