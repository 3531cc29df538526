id: invalid-records
title:
  en: A record without JSON, and one with a missing field
  ru: Запись без JSON и запись без поля
teaches:
  en: An invalid record must leave no row and must not be reported as stored, and the handler must continue with the next record.
  ru: Невалидная запись не оставляет строк и не считается сохранённой, а обработчик берётся за следующую.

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
  cut-off:
    topic: tickets.status.v1
    key: ticket-42
    value: '{"event_id": "event-ti'
  tombstone:
    topic: tickets.status.v1
    key: ticket-42
    value: null
  array:
    topic: tickets.status.v1
    key: ticket-42
    value: []
  no-event-id:
    topic: tickets.status.v1
    key: ticket-42
    value:
      ticket_id: ticket-42
      from_status: open
      to_status: resolved
      changed_at: "2026-10-03T08:00:00Z"
  no-ticket-id:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-911
      from_status: open
      to_status: resolved
      changed_at: "2026-10-03T08:00:00Z"
  no-from-status:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-912
      ticket_id: ticket-42
      to_status: resolved
      changed_at: "2026-10-03T08:00:00Z"
  no-to-status:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-913
      ticket_id: ticket-42
      from_status: open
      changed_at: "2026-10-03T08:00:00Z"
  no-changed-at:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-914
      ticket_id: ticket-42
      from_status: open
      to_status: resolved
  null-status:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-915
      ticket_id: ticket-42
      from_status: open
      to_status: null
      changed_at: "2026-10-03T08:00:00Z"
  bad-time:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-916
      ticket_id: ticket-42
      from_status: open
      to_status: resolved
      changed_at: not-a-time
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
  no-json:
    steps:
      - publisher: { produce: cut-off }
      - run: history
      - publisher: { produce: array }
      - run: history
      - publisher: { produce: tombstone }
      - run: history
      - publisher: { produce: event-ticket-901 }
      - run: history
  missing-field:
    steps:
      - publisher: { produce: no-ticket-id }
      - run: history
      - publisher: { produce: no-from-status }
      - run: history
      - publisher: { produce: no-to-status }
      - run: history
      - publisher: { produce: no-changed-at }
      - run: history
      - publisher: { produce: no-event-id }
      - run: history
      - publisher: { produce: null-status }
      - run: history
      - publisher: { produce: bad-time }
      - run: history
      - publisher: { produce: event-ticket-901 }
      - run: history
