id: poison
title: One process survives poison records and a lost connection
databases:
  history: { schema: history }
topics:
  tickets: { partitions: 1 }
events:
  event-1:
    topic: tickets
    key: ticket-1
    value:
      {
        event_id: event-1,
        ticket_id: ticket-1,
        from_status: open,
        to_status: решён,
        changed_at: "2026-10-03T08:00:00Z",
      }
groups:
  history: { topic: tickets, reset: earliest }
processes:
  history: { program: history, group: history, database: history, on-unknown: continue }
invariants: [one-row-per-event, marker-with-row, honest-outcome]
steps:
  - publisher: { produce: { topic: tickets, key: ticket-1, value: "{no JSON" } }
  - run: history
  - publisher: { produce: { topic: tickets, key: ticket-1, value: null } }
  - run: history
  - publisher: { produce: { topic: tickets, key: ticket-1, value: { event_id: event-0 } } }
  - run: history
  - publisher: { produce: event-1 }
  - run: history
    fault: { saveHistory: lost-reply }
  - publisher: { produce: event-1 }
  - run: history
  - publisher: { produce: event-1 }
  - run: history
