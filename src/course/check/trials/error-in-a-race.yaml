id: error-in-a-race
title:
  en: An error while another consumer waits
  ru: Ошибка, пока другой консьюмер ждёт
teaches:
  en: A failed attempt must release its locks, and a retry must check again whether the event is new.
  ru: Неудачная попытка должна отпустить блокировки, а ретрай — заново выяснить, новое ли событие.

databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 1 }
  tickets.status.dlq: { partitions: 1 }
groups:
  history: { topic: tickets.status.v1, reset: earliest, dead-letter: tickets.status.dlq }
processes:
  history-1: { program: history, group: history, database: history, partitions: [0], on-unknown: seek-back }
  history-2: { program: history, group: history, database: history, partitions: [0], on-unknown: seek-back }
invariants:
  - one-row-per-event
  - marker-with-row
  - honest-outcome
  - repository-contract
  - name: valid-events-stored
    database: history
    sql: >-
      SELECT event_id FROM (VALUES ('event-ticket-900')) AS sent (event_id)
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

steps:
  - publisher: { produce: event-ticket-900 }
branches:
  deadlock:
    steps:
      - run: { process: history-1, until: saveHistory }
      - run: history-2
      - run: history-1
        fault: { saveHistory: { error: "40P01" } }
      - run: { process: history-2, until: idle }
  serialization-failure:
    steps:
      - run: { process: history-1, until: commit }
      - run: history-2
      - run: history-1
        fault: { commit: { error: "40001" } }
      - run: { process: history-2, until: idle }
