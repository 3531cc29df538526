id: lesson-relay-meets-a-gap
title:
  en: A relay meets a gap in the numbers
  ru: Relay встречает пропуск в номерах
teaches:
  en: A relay that remembers how far it has come skips a row whose number, or timestamp, is lower than what it has seen and whose commit comes later. A flag in the row, a claim, the horizon of open transactions and the order of commits do not.
  ru: Relay, который помнит, до какого места дошёл, пропускает строку, чей номер или метка времени меньше уже виденных, а commit позже. Флаг в строке, захват строк, горизонт открытых транзакций и порядок коммитов такой строки не теряют.

databases:
  tickets: { schema: tickets }
topics:
  tickets.status.v1: { partitions: 1 }
processes:
  relay: { program: relay, strategy: id-cursor, database: tickets, topic: tickets.status.v1 }
actors:
  W1: { database: tickets }
  W2: { database: tickets }
invariants:
  - no-lost-event
  - no-phantom-event

steps:
  - W1: BEGIN
  - W1: |
      INSERT INTO outbox (event_id, ticket_id, payload)
      VALUES ('event-ticket-900', 'ticket-42', '{"event_id": "event-ticket-900", "to_status": "resolved"}') RETURNING seq
    expect: { rows: [[1]] }
  - advance: 1s
  - W2: |
      INSERT INTO outbox (event_id, ticket_id, payload)
      VALUES ('event-ticket-700', 'ticket-7', '{"event_id": "event-ticket-700", "to_status": "closed"}') RETURNING seq
    expect: { rows: [[2]] }
    say:
      en: W1 has number 1 and is still open. W2 gets number 2 and commits.
      ru: W1 получила номер 1 и ещё открыта. W2 получает номер 2 и коммитит.
  - run: relay
    say:
      en: The relay sees number 2 alone, publishes it and moves its cursor to 2.
      ru: Relay видит только номер 2, публикует его и сдвигает курсор на 2.
  - W1: COMMIT
  - run: relay
    ask:
      en: Number 1 is committed now. Will the relay publish it?
      ru: Теперь номер 1 закоммичен. Опубликует ли его relay?
    say:
      en: It looks above 2, and finds nothing. It will never look below.
      ru: Он ищет выше 2 и ничего не находит. Ниже он искать не будет никогда.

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
