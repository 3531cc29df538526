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
    say:
      en: "The event: ticket 42 is resolved. The service History stores such changes."
      ru: "Событие: тикет 42 решён. Сервис History ведёт историю таких изменений."
  - crash: publisher
    say:
      en: It has not yet noted that the event is sent, so it will send it again.
      ru: Он не успел отметить, что событие отправлено, и поэтому отправит его снова.
  - restart: publisher
  - publisher: { produce: event-ticket-900 }
  - run: history
    expect: { outcome: applied }
    say:
      en: >-
        One transaction stores the change and a marker: the id of the event, in the
        table inbox. Then History commits offset 1, the next record to read.
      ru: >-
        Одна транзакция сохраняет изменение и маркер — id события в таблице inbox.
        Потом History коммитит offset 1 — номер записи, с которой читать дальше.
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
        en: The offset is new, but the marker in inbox says that this event is already processed.
        ru: Offset новый, но по маркеру в inbox видно, что это событие уже обработано.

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
