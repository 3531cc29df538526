id: relay-crash-after-ack
title:
  en: The relay crashes between ack and mark
  ru: Relay падает между ack и отметкой в outbox
intro:
  en: >-
    A support agent resolves ticket-42, and the relay crashes while it publishes the event. Her manager's report is only
    as accurate as the ticket's history.
  ru: >-
    Поддержка решает ticket-42, а relay падает, публикуя это событие. Любая ошибка в истории тикета попадёт в отчёт
    руководителя.
teaches:
  en: >-
    Kafka stored the event, but the outbox row stayed unmarked, so the relay sent it again. Marking after the ack gives
    at-least-once delivery: no losses, but possible duplicates. Both copies carry the row's event_id, so history skips
    the second.
  ru: >-
    Kafka приняла событие, а строка outbox осталась без отметки, и relay отправил её снова. Отметка после ack даёт
    at-least-once: потерь нет, но возможны дубли. У обеих копий один event_id, поэтому вторую history пропускает.

databases:
  tickets:
    schema: tickets
    rows:
      tickets: [[ticket-42, open]]
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 3 }
groups:
  history: { topic: tickets.status.v1, reset: earliest, committed: { 1: 0 } }
processes:
  relay: { program: relay, variant: after-ack, database: tickets, topic: tickets.status.v1 }
  history: { program: history, variant: inbox, group: history, database: history }
actors:
  ticket-service:
    database: tickets
    listing: |
      BEGIN
      UPDATE tickets SET status = :status WHERE ticket_id = :ticket_id
      INSERT INTO outbox (event_id, ticket_id, payload)
        VALUES (:event_id, :ticket_id, :payload)
      COMMIT
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - no-phantom-event
  - honest-outcome
  - drained

steps:
  - ticket-service: BEGIN
  - ticket-service: UPDATE tickets SET status = 'resolved' WHERE ticket_id = 'ticket-42'
    expect: { count: 1 }
  - ticket-service: |
      INSERT INTO outbox (event_id, ticket_id, payload) VALUES ('event-ticket-900', 'ticket-42',
        '{"event_id": "event-ticket-900", "ticket_id": "ticket-42", "from_status": "open", "to_status": "resolved", "changed_at": "2026-10-03T08:00:00Z"}')
    say:
      en: The event gets its event_id here, in the transaction that changes the ticket.
      ru: Событие получает event_id здесь, в одной транзакции с изменением тикета.
  - ticket-service: COMMIT
    expect: { tables: { tickets.outbox: [{ event_id: event-ticket-900, published_at: ~ }] } }
  - run: relay
    fault: { mark: crash-before }
    expect:
      log: { tickets.status.v1: { 1: [event-ticket-900] } }
      tables: { tickets.outbox: [{ event_id: event-ticket-900, published_at: ~ }] }
    say:
      en: The relay gets the ack but crashes before it sets published_at (mark).
      ru: Relay получает ack, но падает, не успев проставить published_at (mark).
  - run: history
    expect: { outcome: applied }
  - restart: relay
  - run: relay
    expect: { log: { tickets.status.v1: { 1: [event-ticket-900, event-ticket-900] } } }
    say:
      en: Both sends use the payload stored in step 3. --payloads prints it in full.
      ru: Оба раза уходит payload из шага 3. Целиком его покажет --payloads.
    ask:
      question:
        en: history has already handled the event. The restarted relay now polls the outbox. What will happen?
        ru: history уже обработал событие. Relay после рестарта опрашивает outbox. Что произойдёт?
      answers:
        - en: The relay finds the event in Kafka and only marks the row
          ru: Relay найдёт событие в Kafka и только отметит строку
        - en: "The relay resends the event, and Kafka drops the copy"
          ru: "Relay повторит отправку, а Kafka отбросит дубль"
        - en: "The relay resends the event, and Kafka stores the copy"
          ru: "Relay повторит отправку, и Kafka сохранит дубль"
      right: 3
      because:
        en: The row still had no published_at, and Kafka does not compare event_ids.
        ru: В published_at оставался NULL, а event_id Kafka не сравнивает.
  - run: history
    expect: { outcome: already-applied }
    ask:
      question:
        en: history reads the new record at offset 1. What will it do?
        ru: history читает новую запись с offset 1. Что он сделает?
      answers:
        - { en: Store nothing and commit the offset, ru: Ничего не запишет и закоммитит offset }
        - { en: "Store a second row, because the offset is new", ru: "Запишет вторую строку, ведь offset новый" }
        - { en: Roll back and leave the offset uncommitted, ru: Сделает rollback и не закоммитит offset }
      right: 1
      because:
        en: The event_id comes from the outbox row, so it is already in inbox.
        ru: Relay взял event_id из строки outbox, и в inbox такой уже есть.

end:
  tables:
    tickets.tickets: [[ticket-42, resolved]]
    tickets.outbox:
      [{ seq: 1, event_id: event-ticket-900, ticket_id: ticket-42, published_at: "2026-10-03 09:00:00+00" }]
    history.inbox: [[event-ticket-900]]
    history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
  log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-900], 2: [] } }
  offsets:
    history: { tickets.status.v1: { 1: 2 } }
  ledger: []
  violates:
    after-ack: []
    fresh-id: [no-lost-event, no-phantom-event]
    no-inbox: [one-row-per-event, marker-with-row]
