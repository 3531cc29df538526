id: same-transition
title:
  en: The same transition under a new id
  ru: Тот же переход с новым id
teaches:
  en: Only event_id identifies a duplicate. The ticket, the statuses, the time and the offset do not.
  ru: Дубль определяют только по event_id, а не по тикету, статусам, времени или offset.

databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 2 }
groups:
  history: { topic: tickets.status.v1, reset: earliest }
processes:
  history: { program: history, group: history, database: history }
invariants:
  - one-row-per-event
  - marker-with-row
  - honest-outcome
events:
  resolved:
    topic: tickets.status.v1
    partition: 0
    key: ticket-42
    value:
      event_id: event-ticket-900
      ticket_id: ticket-42
      from_status: open
      to_status: resolved
      changed_at: "2026-10-03T08:00:00Z"
  reopened:
    topic: tickets.status.v1
    partition: 0
    key: ticket-42
    value:
      event_id: event-ticket-902
      ticket_id: ticket-42
      from_status: resolved
      to_status: open
      changed_at: "2026-10-03T08:05:00Z"
  resolved-again:
    topic: tickets.status.v1
    partition: 0
    key: ticket-42
    value:
      event_id: event-ticket-903
      ticket_id: ticket-42
      from_status: open
      to_status: resolved
      changed_at: "2026-10-03T08:10:00Z"
  same-but-for-the-id:
    topic: tickets.status.v1
    partition: 0
    key: ticket-42
    value:
      event_id: event-ticket-904
      ticket_id: ticket-42
      from_status: open
      to_status: resolved
      changed_at: "2026-10-03T08:10:00Z"
  late:
    topic: tickets.status.v1
    partition: 0
    key: ticket-42
    value:
      event_id: event-ticket-899
      ticket_id: ticket-42
      from_status: new
      to_status: open
      changed_at: "2026-10-03T07:00:00Z"
  other-partition:
    topic: tickets.status.v1
    partition: 1
    key: ticket-43
    value:
      event_id: event-ticket-905
      ticket_id: ticket-43
      from_status: open
      to_status: resolved
      changed_at: "2026-10-03T08:00:00Z"

steps:
  - publisher: { produce: resolved }
  - run: history
branches:
  new-ids:
    invariants: [repository-contract, no-lost-event, drained]
    steps:
      - publisher: { produce: reopened }
      - run: history
      - publisher: { produce: resolved-again }
      - run: history
      - publisher: { produce: same-but-for-the-id }
      - run: history
      - publisher: { produce: late }
      - run: history
      - publisher: { produce: other-partition }
      - run: history
      - publisher: { produce: resolved }
      - run: history
  old-id:
    steps:
      - publisher:
          produce:
            topic: tickets.status.v1
            partition: 0
            key: ticket-42
            value:
              event_id: event-ticket-900
              ticket_id: ticket-42
              from_status: open
              to_status: closed
              changed_at: "2026-10-03T08:20:00Z"
      - run: history
