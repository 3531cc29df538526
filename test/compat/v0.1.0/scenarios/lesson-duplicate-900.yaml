id: lesson-duplicate-900
title:
  en: The same event arrives twice
  ru: Одно событие приходит дважды
teaches:
  en: A second delivery of one event changes nothing, because History remembers the event_id.
  ru: Повторная доставка одного события ничего не меняет, потому что History помнит event_id.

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
      en: The publisher reads the outbox row and gets Kafka's ack.
      ru: Публикатор читает строку outbox и получает ack от Kafka.
  - crash: publisher
    say:
      en: It dies before published_at is stored in the ticket database. The outbox row still waits there.
      ru: Он падает раньше, чем published_at сохранён в базе Ticket. Строка outbox по-прежнему ждёт.
  - restart: publisher
  - publisher: { produce: event-ticket-900 }
    say:
      en: The restarted publisher selects the same row and publishes it again. Two records now carry one event_id.
      ru: Перезапущенный публикатор снова выбирает ту же строку и публикует её. Теперь две записи несут один event_id.
  - run: history
    expect: { outcome: applied }
    say:
      en: History takes the first record. Marker and history row are committed together.
      ru: History берёт первую запись. Маркер и строка истории коммитятся вместе.
  - run: history
    expect: { outcome: already-applied }
    ask:
      en: The second record has another offset and carries the same event_id. What will tryInbox answer?
      ru: У второй записи другой offset, но тот же event_id. Что ответит tryInbox?
    say:
      en: The second record is another offset and the same fact.
      ru: Вторая запись — другой offset и тот же факт.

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
