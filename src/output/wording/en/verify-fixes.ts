/** What the operation with the bug does in the baseline. A fix may speak of such a thing only if it is true. */
export interface OperationFacts {
  /** Whether it commits to the database. */
  readonly commits: boolean;
  readonly writesInbox: boolean;
  /** Whether it fills an outbox, or is the relay of one. */
  readonly usesOutbox: boolean;
  /** Whether it handles Kafka records. */
  readonly consumes: boolean;
  /** Whether the service reads a replication slot. */
  readonly readsSlot: boolean;
}

/** Suggested fixes. `verify` observes only the servers, so each message names the likely cause, not a certain one. */
export const fixes = {
  'no-inbox': ({ commits }: OperationFacts): string =>
    commits
      ? 'Nothing deduplicates this write. Make the handler an idempotent consumer: in the same transaction, insert the event id into an inbox table with a unique key, and skip the event if the id already exists.'
      : "A duplicate input repeats the outgoing message or call. Let its receiver deduplicate it: derive the event id or the Idempotency-Key header from the input's id.",
  'inbox-ignored':
    'The handler writes to an inbox table but still processes duplicates. An idempotent consumer must skip the event when the inbox INSERT adds no row. Also check that the inbox key is the event id.',
  'partly-deduplicated':
    'Only part of the work is deduplicated: the retry skipped an INSERT, but repeated another write. Start the transaction by storing the id of the event or request under a unique key, and skip all its writes if that id already exists.',
  'kafka-transaction':
    'A Kafka transaction covers only records and offsets: after an abort, the record is redelivered but the database writes remain. Make the consumer idempotent: in the same database transaction, insert the event id into an inbox table with a unique key.',
  'read-uncommitted':
    "Set isolation.level=read_committed. The Java client's default, read_uncommitted, also returns records from aborted transactions.",
  'marker-last':
    'Likely cause: a split transaction. The business data is committed before the row that marks the input as processed, so a retry repeats it. Write both in one transaction.',
  'select-then-insert':
    'Likely cause: a check-then-insert race. Both instances run the SELECT and find no duplicate. Deduplicate with a unique key instead: use INSERT ... ON CONFLICT DO NOTHING, and process the event only if a row was inserted.',
  'repeated-request': ({ commits }: OperationFacts): string =>
    commits
      ? 'Likely cause: a request or its transaction is retried after an unknown outcome. Use an idempotency key: store a client-generated id under a unique constraint in the same transaction, and return the stored result for a retry.'
      : 'Likely cause: a retried request repeats its outgoing message or call. Let the receiver deduplicate it: derive the event id or the Idempotency-Key header from a client-generated id.',
  'new-id': ({ usesOutbox }: OperationFacts): string =>
    `Likely cause: each send attempt has a new event id, or none, so consumers cannot deduplicate. Use a stable event id: generate it once and store it${usesOutbox ? ' in the outbox row' : ' with the data'}, or derive it from the input's id.`,
  'idempotency-key':
    'A retry repeats the external call. Send an idempotency key: an Idempotency-Key header that stays the same across retries, such as the event id.',
  'starts-at-latest':
    'The group had no committed offset, so after the restart it started from the end of the log. Set auto.offset.reset=earliest, and do not seek to the end at startup.',
  'ignores-offset':
    'The consumer ignores its committed offset, so auto.offset.reset is not the cause. Remove the seek or the fixed start offset, and let the group resume from the offset that it committed.',
  'fetch-not-retried':
    'The consumer seems to pause or leave its poll loop after a failed fetch. Fetches fail during every leader change, and no rebalance follows. Keep polling, or exit so that the process is restarted.',
  'offset-not-reset':
    'The consumer does not seem to handle OFFSET_OUT_OF_RANGE. Raise an alert and continue from the earliest offset (auto.offset.reset=earliest), or exit. If it stops on purpose, set "on-retention: stops".',
  'resets-to-latest':
    'The committed offset was out of range, and the consumer jumped to the end of the log, past records that still exist. Set auto.offset.reset=earliest (fromBeginning: true in kafkajs).',
  'awaits-deleted-offset':
    'At startup, the service seems to wait for a record that no longer exists. Compare the consumer position with the end offset, and request the offsets again if reading makes no progress.',
  'batch-boundary': ({ commits }: OperationFacts): string =>
    `Check what happens when a batch or a buffer is full. Common causes: ${commits ? 'paging with OFFSET over rows that change, ' : ''}an off-by-one cursor, acknowledging more than was processed, and reading only one batch per wake-up.`,
  'batch-order':
    'The relay does not keep the order of a long outbox. Sort by a unique, increasing column, because ORDER BY with LIMIT returns equal rows in any order, and send the events of one key in sequence.',
  'auto-commit':
    'Likely cause: auto-commit commits the offset while the record is still being processed. For at-least-once delivery, disable auto-commit and commit the offset after the database transaction.',
  'offset-first': ({ commits }: OperationFacts): string =>
    commits
      ? 'The offset was committed before the record was processed, either explicitly or by auto-commit. For at-least-once delivery, commit the database transaction first and then the offset.'
      : 'The offset was committed before the outgoing message was acknowledged, either explicitly or by auto-commit. For at-least-once delivery, wait for the acknowledgment, and then commit the offset.',
  'marker-first': ({ writesInbox }: OperationFacts): string =>
    `Likely cause: a split transaction. ${writesInbox ? 'The inbox row or part' : 'Part'} of the data is committed first, so a failure leaves the rest undone, and a retry may treat the input as processed. Write everything in one transaction.`,
  'outbox-first':
    'An event was published for data that does not exist, because its outbox row is committed first, on its own. Insert the outbox row in the same transaction as the data, through the same connection.',
  'gives-up':
    "Likely cause: the error handler skips the record after a few retries, as Spring's default handler does. Retry transient errors indefinitely, or send the record to a dead-letter topic.",
  skipped: ({ consumes }: OperationFacts): string =>
    `The work was skipped after the error: the service went on without it. Do not just log the error. ${consumes ? 'Retry the same record, and commit no later offset until it succeeds.' : 'Retry the operation, or report its failure to the caller.'}`,
  'false-success': ({ commits }: OperationFacts): string =>
    `Likely cause: the error is swallowed, or processing continues in memory after the response is sent. Return success only after ${commits ? 'COMMIT succeeds' : 'the outgoing message is acknowledged'}.`,
  'marker-outside':
    'Likely cause: before COMMIT, the handler stores a deduplication marker outside the database, for example in Redis. The marker survives the failure, so the redelivered event is skipped. Use a transactional inbox: store the event id in the same transaction as the business data.',
  'command-ignores-error': ({ commits }: OperationFacts): string =>
    `The command exited with code 0, but its writes are missing. If the command ignores errors, fix it: use curl --fail, or set -e in a script. Otherwise, the service is returning success before ${commits ? 'its COMMIT succeeds' : 'its outgoing message is acknowledged'}.`,
  'in-memory': ({ commits }: OperationFacts): string =>
    `Likely cause: the input is acknowledged while it is only queued in memory. Acknowledge it ${commits ? 'after COMMIT' : 'only after it is processed'}.`,
  'marks-first':
    'Likely cause: the relay marks or deletes the outbox row before publishing it. For at-least-once delivery, publish first and mark the row after the receiver has acknowledged it.',
  'no-ack':
    "Likely cause: the relay marks the outbox row as sent without waiting for the receiver's acknowledgment, or ignores a send error. Mark the row only after the send has succeeded.",
  'confirms-first':
    "Likely cause: the relay confirms its replication slot position before the receiver's ack, so PostgreSQL never resends that transaction. Confirm only after the ack. pg_logical_slot_get_changes confirms on read, so instead peek at the changes, publish them, and then advance the slot.",
  'starts-ahead':
    'Likely cause: the relay starts from the end of the WAL instead of the slot position. Either the slot is temporary or recreated, or the relay takes a snapshot, which misses deleted rows. Use one permanent slot and resume from it. In Debezium, set snapshot.mode=no_data.',
  'acks-0':
    'With acks=0 the broker sends no reply, so a send looks successful even after an error or a closed connection. Set acks=all.',
  'unlocked-worker':
    'Likely cause: workers in both instances pick up the same pending row. Lock it with SELECT ... FOR UPDATE SKIP LOCKED in the transaction that processes it and marks it as done.',
  'claim-stays': ({ usesOutbox }: OperationFacts): string =>
    `Likely cause: ${usesOutbox ? 'the relay claimed the outbox row' : 'a worker claimed the row'} and never retried it. Make the claim a lease that expires. If a periodic job already reclaims it, shorten its interval or increase --recovery-timeout.`,
  'dual-write':
    'Likely cause: a dual write. The service writes to the database and sends a message, and no transaction covers both. Use a transactional outbox: insert the message into an outbox table in the same transaction, and publish it from a relay.',
  'fails-on-repeat':
    'Likely cause: the redelivered record conflicts with data from its first delivery, for example on a unique key, and is retried forever. Make the consumer idempotent: treat a duplicate as processed and commit its offset.',
  'never-recovers': ({ commits, consumes }: OperationFacts): string => {
    const retry = commits ? 'Roll back, retry' : 'Retry';
    return consumes
      ? `Likely cause: the handler does not recover from the error, or never commits this offset. ${retry} the record, and then commit the offset.`
      : `Likely cause: the handler does not recover from the error. ${retry} the operation, or exit so that the process is restarted.`;
  },
  leftover: ({ commits }: OperationFacts): string =>
    `Likely cause: the killed process left a stale lock or marker that blocks the restarted service. Give it an expiry time${commits ? ', or tie it to a transaction or a session' : ''}.`,
  parked:
    'This is acceptable if an alert fires and the message can be reprocessed. The usual practice is to dead-letter only invalid records and to retry transient errors.',
  'took-for-refusal': ({ commits }: OperationFacts): string =>
    `Likely cause: the service treated a transient error as permanent, or retried only part of the operation. After an error, ${commits ? 'roll back and ' : ''}retry the whole operation.`,
  overtakes:
    'Likely cause: the relay publishes the next row while a failed row waits for a retry. To preserve per-key ordering, do not publish a row until all earlier rows with the same key are published.',
  'stops-trying':
    'Likely cause: a processing loop exits or hangs after an error, so nothing is retried. Retry the operation, or exit the process so that it is restarted.',
  'not-retried':
    'The failed record was processed only when the restart redelivered it. Either the consumer moves on after an error, so its next offset commit would lose the record, or it hangs or keeps a broken connection. After an error, seek back to the record and retry it, or exit the process.',
  'silent-stream':
    'Likely cause: a half-open connection. The relay only reads from its replication connection, so it never detects that the server is gone. Send a status update every few seconds, or reconnect when keepalives stop arriving.',
  'no-reconnect': ({ commits }: OperationFacts): string =>
    `Likely cause: a long-lived connection${commits ? ', for example for LISTEN or a lock,' : ''} is never reopened. Reconnect when it closes, and then check for work that arrived in the meantime.`,
  'missed-wake-up':
    'Likely cause: a lost wakeup. The notification arrives while the worker is still busy. Check for pending work before each wait, or wait with a timeout.',
  'lost-update':
    'Likely cause: a lost update. Two handlers read the same row, and each writes back a value computed from it. Compute the value in the UPDATE statement, or read with SELECT ... FOR UPDATE.',
  'check-then-act':
    'Likely cause: a check-then-act race. Both transactions pass the SELECT check before either commits. Use a unique constraint, or lock the row that both depend on before the check.',
  cursor:
    'Likely cause: the relay uses the highest published id or timestamp as a cursor, and skips a row with a lower value that commits later. Mark each row as sent, or read only rows from transactions older than pg_snapshot_xmin.',
  unordered: ({ commits }: OperationFacts): string =>
    `Likely cause: batch items are processed in parallel${commits ? ' or selected without ORDER BY' : ''}. Process items with the same key sequentially, oldest first.`,
  'sends-in-background':
    'Likely cause: a fire-and-forget send. The offset is committed while the message is still buffered in memory. Wait for the ack, or flush the producer, before committing the offset.',
  backpressure: ({ consumes }: OperationFacts): string =>
    `Likely cause: a buffer or worker pool fills up while one operation is slow, and new work is dropped. Apply backpressure: wait for free capacity, or ${consumes ? 'pause the consumer' : 'reject new requests'}.`,
  'highest-offset':
    'Likely cause: records are processed in parallel, and the offset of a finished record also covers an earlier one that is still in progress. Commit only up to the first unfinished record of each partition.',
  'highest-mark':
    'Likely cause: the relay sends rows in parallel, and its mark or cursor for a later row also covers one that is still in flight. Mark each row only after its own ack.',
  'replay-unordered':
    'The work was dead-lettered, and replaying it gave a different result. Likely cause: the replay changes the order. Store each dead letter with its original position, and replay them in that order.',
  'replay-drops': ({ commits }: OperationFacts): string =>
    `The work was dead-lettered, and is still missing after the replay. Likely cause: the replayed message is skipped as a duplicate, or deleted without being processed. Record a message as processed only ${commits ? 'in the transaction that processes it' : 'after it is processed'}.`,
  'replay-repeats':
    'The work was dead-lettered, and the replay duplicated some of it. Likely cause: the replay bypasses deduplication. Keep the original event id, and use the same idempotent handler.',
  shutdown:
    'Likely cause: on shutdown, the consumer discards unprocessed records but commits the offset of the whole batch. Commit offsets only for processed records.',
  revoked:
    'Likely cause: when a partition is revoked, the consumer commits everything it fetched. Commit offsets only for processed records.',
  'dead-letter-write': ({ consumes }: OperationFacts): string =>
    `Likely cause: after the first failure, the service tries to record it, for example as a dead letter, and ignores the error of that write. ${consumes ? 'Commit the offset' : 'Go on'} only after that write succeeds.`,
  'poison-blocks': ({ commits }: OperationFacts): string =>
    `Likely cause: all errors are retried, even permanent ones. If a record cannot be parsed${commits ? ' or causes a data error (SQLSTATE class 22)' : ''}, send it to a dead-letter topic or table.`,
  'poison-drops': 'A log message is easy to miss. Send poison records to a dead-letter topic or table.',
  'poison-parks-key':
    'Other records were parked with the poison record. That is correct if it keeps the records of one key in order. If a whole batch is parked instead, retry its records one at a time.',
  'poison-spreads':
    'Likely cause: one poison record fails its batch, and the whole batch is abandoned. When a batch fails this way, retry its records one at a time.',
  'not-repeatable':
    'Likely cause: the operation is not idempotent. A retry overwrites a newer value or makes a different decision. A retry should find the stored result, and reuse its values.',
};
