id: duplicate-900
title:
  en: The same event arrives twice
  ru: Одно событие приходит дважды
teaches:
  en: "Two deliveries, one row: History remembers the event_id in its inbox."
  ru: "Доставок две, строка одна: History помнит event_id в таблице inbox."

databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 3 }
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
groups:
  history: { topic: tickets.status.v1, reset: earliest }
processes:
  history: { program: history, variant: inbox, group: history, database: history }
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome
  - repository-contract
  - drained

steps:
  - publisher: { produce: event-ticket-900 }
  - crash: publisher
    say:
      en: Kafka has the event, but the publisher's outbox still lists it as unsent.
      ru: Событие уже в Kafka, а в outbox паблишера оно числится неотправленным.
  - restart: publisher
  - publisher: { produce: event-ticket-900 }
    say:
      en: It finds the unsent event in its outbox and sends it again.
      ru: Он снова находит событие в outbox и отправляет его ещё раз.
  - run: history
    expect: { outcome: applied }
    say:
      en: >-
        One transaction stores the event_id in inbox and the row in history_events.
        Then History commits offset 1, the next one to read.
      ru: >-
        Одна транзакция пишет event_id в inbox и строку в history_events.
        Потом History коммитит offset 1: с него читать дальше.
  - run: history
    expect: { outcome: already-applied }
    ask:
      question:
        en: The second copy is next, at offset 1. What will History do?
        ru: На очереди вторая копия, offset 1. Что сделает History?
      answers:
        - { en: Store a second row and commit the offset, ru: Запишет вторую строку и закоммитит offset }
        - { en: Store nothing and commit the offset, ru: Ничего не запишет и закоммитит offset }
        - { en: Fail on the primary key and retry, ru: Упадёт на первичном ключе и пойдёт в retry }
      right: 2
      because:
        en: The offset is new, but tryInbox finds the event_id in inbox.
        ru: Offset новый, но такой event_id в inbox уже есть.

end:
  tables:
    history.inbox: [[event-ticket-900]]
    history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
  offsets:
    history: { tickets.status.v1: { 1: 2 } }
  log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-900], 2: [] } }
  violates:
    inbox: []
    no-inbox: [one-row-per-event, marker-with-row]
    no-rows-is-error: [repository-contract, drained]
    save-after-false: [repository-contract, drained]
    rollback-after-commit: [repository-contract]
    no-rollback: [repository-contract]
