# Sixteen is one more than SQLAlchemy's default pool; node-postgres and HikariCP have ten connections.
id: long-run
title:
  en: Many errors and duplicates in one process
  ru: Много ошибок и дублей в одном процессе
teaches:
  en: Every path gives its connection back, or the pool runs dry.
  ru: Соединение нужно возвращать в пул в каждой ветке кода, иначе пул кончится.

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
  - name: valid-events-stored
    database: history
    sql: >-
      SELECT event_id FROM (VALUES ('event-ticket-901')) AS sent (event_id)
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
  - publisher: { produce: { event: event-ticket-900, count: 16 } }
  - run: { process: history, until: idle }
    fault:
      tryInbox:
        - { error: "53200", occurrence: 1 }
        - { error: "53200", occurrence: 3 }
        - { error: "53200", occurrence: 5 }
        - { error: "53200", occurrence: 7 }
        - { error: "53200", occurrence: 9 }
        - { error: "53200", occurrence: 11 }
        - { error: "53200", occurrence: 13 }
        - { error: "53200", occurrence: 15 }
        - { error: "53200", occurrence: 17 }
        - { error: "53200", occurrence: 19 }
        - { error: "53200", occurrence: 21 }
        - { error: "53200", occurrence: 23 }
        - { error: "53200", occurrence: 25 }
        - { error: "53200", occurrence: 27 }
        - { error: "53200", occurrence: 29 }
        - { error: "53200", occurrence: 31 }
  - history: { seek: { partition: 0, offset: 0 } }
  - publisher: { produce: event-ticket-901 }
  - run: { process: history, until: idle }
