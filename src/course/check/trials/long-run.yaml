# The default pools of node-postgres, knex and HikariCP have ten connections.
id: long-run
title:
  en: Many errors and duplicates in one process
  ru: Много ошибок и дублей в одном процессе
teaches:
  en: Every code path must release its connection, or the leak exhausts the pool.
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
  - publisher: { produce: { event: event-ticket-900, count: 11 } }
branches:
  errors:
    steps:
      - run: { process: history, until: idle }
        fault:
          tryInbox:
            - { error: "53200", occurrence: 1 }
            - { error: "25006", occurrence: 3 }
            - { error: "42501", occurrence: 5 }
            - { error: "XX000", occurrence: 7 }
            - { error: "53100", occurrence: 9 }
            - { error: "58030", occurrence: 11 }
            - { error: "57014", occurrence: 13 }
            - { error: "42P01", occurrence: 15 }
            - { error: "53200", occurrence: 17 }
            - { error: "25006", occurrence: 19 }
            - { error: "42501", occurrence: 21 }
      - history: { seek: { partition: 0, offset: 0 } }
      - publisher: { produce: event-ticket-901 }
      - run: { process: history, until: idle }
  lost-connections:
    steps:
      - run: { process: history, until: idle }
        fault:
          tryInbox:
            - { kind: lost-request, occurrence: 1 }
            - { error: "57P01", occurrence: 3 }
            - { kind: lost-reply, occurrence: 5 }
            - { error: "08006", occurrence: 7 }
            - { kind: lost-request, occurrence: 9 }
            - { error: "57P01", occurrence: 11 }
            - { kind: lost-reply, occurrence: 13 }
            - { error: "08006", occurrence: 15 }
            - { kind: lost-request, occurrence: 17 }
            - { error: "57P01", occurrence: 19 }
            - { kind: lost-reply, occurrence: 21 }
      - publisher: { produce: event-ticket-901 }
      - run: { process: history, until: idle }
  failed-commits:
    steps:
      - run: { process: history, until: idle }
        fault:
          commit:
            - { error: "53100", occurrence: 1 }
            - { error: "58030", occurrence: 3 }
            - { error: "XX000", occurrence: 5 }
            - { error: "53200", occurrence: 7 }
            - { error: "53100", occurrence: 9 }
            - { error: "58030", occurrence: 11 }
            - { error: "XX000", occurrence: 13 }
            - { error: "53200", occurrence: 15 }
            - { error: "53100", occurrence: 17 }
            - { error: "58030", occurrence: 19 }
            - { error: "XX000", occurrence: 21 }
      - publisher: { produce: event-ticket-901 }
      - run: { process: history, until: idle }
