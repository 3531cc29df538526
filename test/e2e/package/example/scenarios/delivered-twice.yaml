id: delivered-twice
title: An event is delivered twice
teaches: The service dies before it commits the offset; the inbox knows the event when it comes again.

databases:
  history: { schema: history }
topics:
  tickets: { partitions: 1 }
events:
  event-1:
    topic: tickets
    key: ticket-1
    value:
      event_id: event-1
      ticket_id: ticket-1
      from_status: open
      to_status: closed
      changed_at: "2026-10-03T08:00:00Z"
groups:
  history: { topic: tickets, reset: earliest, committed: { 0: 0 } }
processes:
  history: { program: history, group: history, database: history }
invariants: [one-row-per-event, no-lost-event, drained]

steps:
  - publisher: { produce: event-1 }
  - run: history
    fault: { commit-offset: crash-before }
  - restart: history
  - run: history
    expect: { outcome: already-applied }

end:
  offsets: { history: { tickets: { 0: 1 } } }
  violates: { no-inbox: [one-row-per-event] }
