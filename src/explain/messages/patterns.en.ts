/** Industry names for the patterns and failures that the lessons teach. */
export const patterns = {
  'fault injection': {
    name: 'fault injection',
    text: 'A testing technique: cause a failure on purpose, such as a crash or a lost reply, and check that the system still behaves correctly. A scenario injects the faults that its steps list, "explore" tries them at every operation, and "verify" injects them into your real service.',
  },
  'transactional inbox': {
    name: 'transactional inbox',
    text: 'A pattern that makes a consumer idempotent. The consumer inserts the event id into an inbox table in the same transaction as its business data, and skips the event if the id already exists. It commits the offset last.',
  },
  deduplication: {
    name: 'deduplication',
    text: 'Detecting and skipping events that were already processed. An idempotent consumer does this by storing event ids in an inbox. How long it keeps them is the deduplication window: a duplicate that arrives later is processed again.',
  },
  'idempotency key': {
    name: 'idempotency key',
    text: 'A unique id that the sender attaches to a request and reuses on every retry, so that the receiver executes the request only once. For an event, it is the event_id. Pass one with external calls too, for example to a payment API: a database rollback cannot undo them.',
  },
  'ambiguous commit': {
    name: 'ambiguous commit',
    text: 'The client sent COMMIT but got no reply, so it cannot tell whether the transaction was committed. A retry is safe only if the transaction is idempotent.',
  },
  'head-of-line blocking': {
    name: 'head-of-line blocking',
    text: 'One slow or failing record delays all later records in its partition, because the consumer processes them in order. A dead-letter queue or a retry topic unblocks the partition, but gives up that order.',
  },
  'check-then-act race': {
    name: 'check-then-act race',
    text: 'A race condition in which the data changes between a check and the action that relies on it. For example, two consumers both SELECT from the inbox, find nothing, and process the same event. Use a unique key and INSERT ... ON CONFLICT DO NOTHING to check and write atomically.',
  },
  'lost update': {
    name: 'lost update',
    text: 'A write based on stale data overwrites a newer change. In the classic case, two transactions read the same value and each writes back its own result; an atomic UPDATE or SELECT ... FOR UPDATE prevents that. An old event that is applied after a newer one has the same effect; a version check prevents that.',
  },
  'polling publisher': {
    name: 'polling publisher',
    text: 'An outbox relay that periodically queries the outbox table for unsent rows, sends them to Kafka, and marks them as sent after the ack. The alternative is change data capture (CDC).',
  },
  'sequence gap': {
    name: 'sequence gap',
    text: 'A number that is missing from a sequence column, because its transaction is still open or was rolled back. If a relay moves its cursor past the gap and the transaction commits later, the relay never sends that row.',
  },
  'fire-and-forget': {
    name: 'fire-and-forget',
    text: 'Sending a record without checking the result. If the send fails, or the process crashes while the record is still buffered, the record is silently lost.',
  },
  'replication lag': {
    name: 'replication lag',
    text: 'The delay between a commit on the primary and its replay on a replica. During that time the replica returns stale data, so users may not see their own writes.',
  },
};
