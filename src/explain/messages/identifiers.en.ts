/** Names from the Go and SQL code that students read with the lessons. */
export const identifiers = {
  ProcessHistoryOnce:
    'The handler of the history service, an idempotent consumer. For one delivery it calls Begin and TryInbox and, if the event is new, SaveHistory and Commit. It returns applied, already-applied or unknown and leaves the offset commit to the consumer. In inbox-sim it is the inbox variant of the history program.',
  TryInbox:
    'The repository method that tries to insert the inbox row. It returns true for a new event, whose inbox row still needs a commit, and false for a duplicate. After an error the outcome is unknown.',
  SaveHistory:
    'The repository method that inserts the row into history_events. The handler calls it only after TryInbox returns true, and in the same transaction.',
  ErrNoRows:
    "The error that Go's database/sql returns from Row.Scan when a query has no rows. In TryInbox it means that the inbox row already exists, so the method returns false and no error. The variant no-rows-is-error treats it as a failure and never commits an offset past a duplicate.",
  'ON CONFLICT':
    'INSERT ... ON CONFLICT DO NOTHING skips a row whose key already exists, without an error. With RETURNING, one row means "inserted" and no row means "duplicate". If another transaction has inserted the key but not committed, the statement waits for it.',
  event_id:
    'The unique id of an event, such as event-ticket-900. The service creates it once, for example with gen_random_uuid(), and stores it in the outbox. If a relay creates a new id for each attempt, consumers cannot recognize duplicates.',
  ticket_id:
    'The id of the ticket that an event is about, such as ticket-42. It is also the record key. Every status change of the ticket has the same ticket_id and a new event_id.',
  aggregate_id:
    'The outbox column with the id of the changed object, such as an order. The relay uses it as the record key. Next to it, aggregate_type names the kind of object and event_type names the change, such as OrderPlaced.',
  published_at:
    'The outbox column that a relay sets after the ack. NULL means that the row is still to be sent, although Kafka may already have a copy if the relay crashed. The column says nothing about consumers.',
  history_events:
    'The table where the history service stores ticket status changes: from_status, to_status and changed_at. Each event must add exactly one row.',
  processed_events:
    'The inbox table of the inventory and billing services. Each row is a deduplication marker: an event_id and the time of processing (processed_at).',
};

export type Identifier = keyof typeof identifiers;
export const IDENTIFIERS = Object.keys(identifiers) as readonly Identifier[];
