id: unusual-values
title:
  en: Quotes, other alphabets and time zones
  ru: Кавычки, другие алфавиты и часовые пояса
teaches:
  en: A row holds exactly the values of its event.
  ru: В строке должны быть ровно те значения, что пришли в событии.

databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 1 }
groups:
  history: { topic: tickets.status.v1, reset: earliest }
processes:
  history: { program: history, group: history, database: history }
invariants:
  - one-row-per-event
  - marker-with-row
  - honest-outcome
  - repository-contract
  - no-lost-event
  - drained
events:
  quotes:
    topic: tickets.status.v1
    key: O'Brien-42
    value:
      event_id: event-ticket-906
      ticket_id: O'Brien-42
      from_status: " In Progress "
      to_status: 'won''t fix: 100% "by design" \ $1'
      changed_at: "2026-10-03T11:15:30.250+03:00"
  cyrillic:
    topic: tickets.status.v1
    key: eu/тикет-42
    value:
      event_id: Event-Ticket-906
      ticket_id: тикет-42
      from_status: в работе
      to_status: решён 🎉
      changed_at: "2026-10-02T23:30:00-05:00"
  long-id:
    topic: tickets.status.v1
    key: ticket-7c9e6679-7425-40de-944b-e07fc1f90ae7-support-portal-eu-central-1
    value:
      event_id: event-ticket-7c9e6679-7425-40de-944b-e07fc1f90ae7-support-portal-eu-central-1
      ticket_id: ticket-7c9e6679-7425-40de-944b-e07fc1f90ae7-support-portal-eu-central-1
      from_status: open
      to_status: resolved
      changed_at: "2026-10-03T17:45:09Z"
  other-long-id:
    topic: tickets.status.v1
    key: ticket-7c9e6679-7425-40de-944b-e07fc1f90ae7-support-portal-eu-central-2
    value:
      event_id: event-ticket-7c9e6679-7425-40de-944b-e07fc1f90ae7-support-portal-eu-central-2
      ticket_id: ticket-7c9e6679-7425-40de-944b-e07fc1f90ae7-support-portal-eu-central-2
      from_status: open
      to_status: resolved
      changed_at: "2026-12-31T23:59:59.999Z"

steps:
  - publisher: { produce: quotes }
  - run: history
  - publisher: { produce: cyrillic }
  - run: history
  - publisher: { produce: long-id }
  - run: history
  - publisher: { produce: other-long-id }
  - run: history
  - publisher: { produce: quotes }
  - run: history
  - publisher: { produce: cyrillic }
  - run: history
