id: relay-meets-a-gap
title:
  en: A relay with a cursor hits a gap in seq
  ru: Relay с курсором и пропуск в seq
intro:
  en: >-
    One agent resolves ticket-42 while another closes ticket-7. Other services will show an outdated status unless the
    relay publishes both changes.
  ru: >-
    Один сотрудник поддержки решает ticket-42, а другой в это время закрывает ticket-7. Если relay не отправит оба
    события, в других сервисах останется старый статус.
teaches:
  en: >-
    The cursor moved to 2 before row 1 was committed, so the relay never sent row 1. This is the sequence gap bug of a
    polling publisher. A cursor over created_at fails too (--variant timestamp-cursor). The variants after-ack, claim,
    xmin and cdc deliver both events.
  ru: >-
    Курсор ушёл на 2 раньше, чем закоммитилась строка 1, и relay её пропустил. Это типичный баг polling publisher с
    курсором. С курсором по created_at будет то же (--variant timestamp-cursor). Варианты after-ack, claim, xmin и cdc
    доставляют оба события.

databases:
  tickets: { schema: tickets }
topics:
  tickets.status.v1: { partitions: 1 }
processes:
  relay: { program: relay, strategy: id-cursor, database: tickets, topic: tickets.status.v1 }
actors:
  long-request:
    database: tickets
    formerly: W1
    listing: |
      BEGIN
      INSERT INTO outbox (event_id, ticket_id, payload)
        VALUES (:event_id, :ticket_id, :payload) RETURNING seq
      COMMIT
  quick-request:
    database: tickets
    formerly: W2
    listing: |
      INSERT INTO outbox (event_id, ticket_id, payload)
        VALUES (:event_id, :ticket_id, :payload) RETURNING seq
invariants:
  - no-lost-event
  - no-phantom-event

steps:
  - long-request: BEGIN
  - long-request: |
      INSERT INTO outbox (event_id, ticket_id, payload)
      VALUES ('event-ticket-900', 'ticket-42', '{"event_id": "event-ticket-900", "to_status": "resolved"}') RETURNING seq
    expect: { rows: [[1]] }
  - advance: 1s
  - quick-request: |
      INSERT INTO outbox (event_id, ticket_id, payload)
      VALUES ('event-ticket-700', 'ticket-7', '{"event_id": "event-ticket-700", "to_status": "closed"}') RETURNING seq
    expect: { rows: [[2]] }
    say:
      en: quick-request commits at once, while long-request's transaction is still open.
      ru: quick-request коммитит сразу, а транзакция long-request ещё открыта.
  - run: relay
    say:
      en: This relay does not set published_at. It saves the last seq in relay_cursor.
      ru: Этот relay не трогает published_at, а пишет последний seq в relay_cursor.
  - long-request: COMMIT
  - run: relay
    ask:
      question:
        en: Row 1 is committed now, and the relay continues from its cursor. What will it send?
        ru: Строка 1 закоммичена, relay продолжает со своего курсора. Что он отправит?
      answers:
        - { en: "Row 1, which fills the gap", ru: "Строку 1, которая закрыла пропуск" }
        - { en: "Nothing: it finds no new rows", ru: "Ничего: новых строк он не найдёт" }
        - { en: "Both rows: their published_at is NULL", ru: "Обе строки: у них пустой published_at" }
      right: 2
      because:
        en: It selects only seq above 2 and never returns to a gap.
        ru: Он выбирает только seq больше 2 и к пропускам не возвращается.

end:
  tables:
    tickets.tickets: []
    tickets.outbox:
      - { seq: 1, event_id: event-ticket-900, published_at: ~ }
      - { seq: 2, event_id: event-ticket-700, published_at: ~ }
    tickets.relay_cursor: [[2]]
  log: { tickets.status.v1: { 0: [event-ticket-700] } }
  ledger: []
  violates:
    id-cursor: [no-lost-event]
    timestamp-cursor: [no-lost-event]
    after-ack: []
    claim: []
    xmin: []
    cdc: []
