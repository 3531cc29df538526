id: sandbox-by-hand
title:
  en: sandbox, played by hand
  ru: sandbox, сыграно вручную
teaches:
  en: "Violated: -."
  ru: "Нарушено: -."
databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 3 }
events:
  event-ticket-1:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-1
      ticket_id: ticket-42
      from_status: open
      to_status: resolved
      changed_at: "2026-10-03T08:00:00Z"
groups:
  history: { topic: tickets.status.v1, reset: earliest, committed: { 1: 0 } }
processes:
  history: { program: history, variant: inbox, group: history, database: history }
actors:
  guest:
    database: history
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome
  - drained
steps:
  - publisher: { produce: event-ticket-1 }
end:
  tables:
    history.inbox: [[event-ticket-1]]
    history.history_events: [[event-ticket-1, ticket-42, open, resolved, 2026-10-03 08:00:00+00]]
  offsets:
    history: { tickets.status.v1: { 1: 1 } }
  log:
    tickets.status.v1: { 0: [], 1: [event-ticket-1], 2: [] }
  ledger: []
  violates: []
