id: lesson-relay-crash-after-ack
title:
  en: The relay dies between ack and mark
  ru: Relay падает между ack и отметкой
teaches:
  en: "Where the second copy comes from: the broker has the record, and the outbox row does not know. A relay that marks after the ack loses nothing and may publish twice; the event_id of the row lets History see through it."
  ru: "Откуда берётся вторая копия: запись у брокера есть, а строка outbox об этом не знает. Relay, который отмечает после ack, ничего не теряет, но может опубликовать дважды; event_id из строки позволяет History узнать повтор."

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
  ticket-service: { database: tickets }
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
      ru: Событие получает event_id здесь, в той же транзакции, которая меняет Ticket.
  - ticket-service: COMMIT
    expect: { tables: { tickets.outbox: [{ event_id: event-ticket-900, published_at: ~ }] } }
  - run: relay
    fault: { mark: crash-before }
    expect:
      log: { tickets.status.v1: { 1: [event-ticket-900] } }
      tables: { tickets.outbox: [{ event_id: event-ticket-900, published_at: ~ }] }
    say:
      en: The relay gets the ack and dies before it marks the row.
      ru: Relay получает ack и падает раньше, чем отметит строку.
  - run: history
    expect: { outcome: applied }
    say:
      en: History takes the record. For it, everything is as it should be.
      ru: History берёт запись. С её точки зрения всё в порядке.
  - restart: relay
  - run: relay
    ask:
      en: published_at is still NULL. What does the restarted relay do with a row that has been published?
      ru: published_at всё ещё NULL. Что перезапущенный relay сделает со строкой, которая уже опубликована?
    expect: { log: { tickets.status.v1: { 1: [event-ticket-900, event-ticket-900] } } }
    say:
      en: It publishes the row again, for nothing tells it from one that never was. Two records carry one event_id.
      ru: Публикует её снова, потому что ничем не отличает её от неопубликованной. Две записи несут один event_id.
  - run: history
    ask:
      en: This is duplicate-900, seen from its origin. What will History make of the second record?
      ru: Это duplicate-900, увиденный с самого начала. Что History сделает со второй записью?
    expect: { outcome: already-applied }
    say:
      en: The event_id is the row's, so that both records carry the same one. The inbox knows it.
      ru: event_id взят из строки, поэтому в обеих записях он один. Inbox его узнаёт.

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
