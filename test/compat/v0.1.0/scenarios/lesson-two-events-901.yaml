id: lesson-two-events-901
title:
  en: Two events of one ticket
  ru: Два события одного Ticket
teaches:
  en: One ticket, one key, one partition, and still two facts. Only event_id tells a duplicate from a new event.
  ru: Один Ticket, один key, одна partition — и всё же два факта. Дубль от нового события отличает только event_id.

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
  event-ticket-901:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-901
      ticket_id: ticket-42
      from_status: resolved
      to_status: closed
      changed_at: "2026-10-03T08:01:00Z"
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
  - publisher: { produce: event-ticket-901 }
    say:
      en: The same ticket moves on from resolved to closed. Its key is the same, so the record lands in the same partition.
      ru: Тот же Ticket переходит из resolved в closed. Key тот же, поэтому запись попадает в ту же partition.
  - run: history
    expect: { outcome: applied }
  - run: history
    expect: { outcome: applied }
    ask:
      en: History has met the key and the ticket_id of the next record. Is it a duplicate?
      ru: Key и ticket_id следующей записи History уже встречала. Это дубль?
    say:
      en: "The event_id is another one: a second fact about the same ticket."
      ru: "event_id другой: это второй факт о том же Ticket."

end:
  tables:
    history.inbox: [[event-ticket-900], [event-ticket-901]]
    history.history_events:
      - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
      - [event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]
  offsets:
    history: { tickets.status.v1: { 1: 2 } }
  log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
  violates: []
