import type { CauseName } from '../model/causes.ts';

/** A fix says what to do, and claims nothing about the code. What a run cannot show goes behind an "if". */
export const fixes: Readonly<Record<CauseName, string>> = {
  'cannot-restart':
    'Look in its output for the reason. Check what a start finds that the first one did not, such as a stored position, a lock or unfinished work.',
  'endless-rewrites':
    'Make sure that no retry or recovery job selects a row in a final state, and limit the number of attempts.',
  'starts-at-latest':
    'Start such a group at the earliest offset: set auto.offset.reset=earliest (fromBeginning: true in kafkajs), and do not seek to the end at startup.',
  'no-group':
    'Without a stored position, a consumer cannot resume where it stopped. Read through a consumer group that starts at the earliest offset (in Java and librdkafka, set group.id and auto.offset.reset=earliest), and commit each offset after its work. If you store offsets yourself, do so in the transaction of that work.',
  'resets-to-latest':
    'Continue from the earliest offset in that case: set auto.offset.reset=earliest (fromBeginning: true in kafkajs), and do not seek to the end at startup.',
  'ignores-offset':
    'Resume from the committed offset. auto.offset.reset does not apply here, so look for a seek or a fixed start offset.',
  'acks-0': 'Set acks=all.',
  'read-uncommitted': "Set isolation.level=read_committed. The Java client's default is read_uncommitted.",
  'no-inbox':
    'Make this write idempotent: in the same transaction, insert the event id into an inbox table with a unique key, and skip the event if the id already exists. If events have no id, make the producer add one.',
  'repeated-request':
    'Make this write idempotent: store a client-generated id under a unique key in the same transaction, and return the stored result for a retry.',
  'inbox-ignored':
    "Do this write only if the same transaction inserts a new inbox row, and use the event id as that row's unique key. If events have no id, make the producer add one.",
  'partly-deduplicated':
    'Start the transaction by storing the id of the event or request under a unique key, and skip all its writes if that id already exists. If there is no such id, make the sender add one.',
  'marker-last': 'Write both in one transaction, so that a retry finds either both or neither.',
  'kafka-transaction':
    'A Kafka transaction covers only records and offsets. Make the write idempotent: in the same database transaction, insert the event id into an inbox table with a unique key. If events have no id, make the producer add one.',
  'select-then-insert':
    "A SELECT cannot prevent this. In the same transaction, store the input's id under a unique key with INSERT ... ON CONFLICT DO NOTHING, and do the work only if a row was inserted.",
  'unlocked-worker':
    'Let only one worker finish a row: lock it with SELECT ... FOR UPDATE SKIP LOCKED in that transaction, or roll back unless the row is still unfinished and yours.',
  'no-idempotency-key':
    'Send an Idempotency-Key header that stays the same across retries: derive it from the input, or store it before the first attempt.',
  'new-idempotency-key':
    "Keep the key the same across retries: derive it from the input's id, or store it before the first attempt.",
  'new-id':
    "So that consumers can recognize the copy, give the event an id that stays the same: derive it from the input's id, or store it with the data.",
  'not-repeatable': 'Make a second attempt find the stored result of the first, and reuse its values.',
  'offset-first':
    'For at-least-once delivery, commit the offset only after the work has succeeded. If auto-commit is on, turn it off.',
  'auto-commit':
    'For at-least-once delivery, wait until the request has succeeded, and only then commit the offset. If auto-commit is on, turn it off.',
  'highest-offset':
    'An offset covers all earlier records, so commit only up to the first unfinished record of each partition.',
  'commits-on-exit':
    'Commit offsets only for processed records. With auto-commit on, closing a consumer, for example with close(), commits all that it has read, so turn auto-commit off.',
  'commits-unfinished': 'Commit offsets only for processed records, also on shutdown and when a partition is revoked.',
  'false-success': 'Return success only after the work is done or durably stored.',
  'command-ignores-error':
    'If the command ignores errors, use curl --fail, or set -e in a script. Otherwise, make the service return success only after the work is done or durably stored.',
  skipped:
    'Commit that offset only after the work has succeeded, or after the record is dead-lettered. Until then, retry the record.',
  'skipped-after-commit':
    'Commit that offset only after all the work has succeeded, or after the rest is stored for a retry.',
  'stops-after-lost-reply':
    'Without a reply, the result is unknown. Retry, and let the retry finish the remaining steps even if it finds the first one done.',
  'marker-outside':
    'If the service remembers processed records outside that work, for example in memory or in Redis, mark a record only in the transaction that processes it, or afterwards.',
  'dead-letter-write': 'Treat the input as finished only after that write has succeeded.',
  'took-for-refusal': 'Retry a temporary error, and record a failure only for a permanent one.',
  parked:
    'This is acceptable if an alert fires and the message can be reprocessed. The usual practice is to dead-letter only invalid records, and to retry temporary errors until they pass.',
  'split-transaction':
    'Write both in one transaction. If they must stay apart, make a retry or a background job finish the second.',
  'outbox-first': 'Insert the outbox row in the same transaction as the data, through the same connection.',
  'dual-write':
    'No transaction can cover such a dual write. Use a transactional outbox for this message: store it in the same transaction as the data, and send it from a relay.',
  'send-before-commit':
    'No transaction can cover such a dual write. Use a transactional outbox for this message: store it in the same transaction as the data, and send it from a relay.',
  'marks-first':
    'For at-least-once delivery, send first, and mark the row after the receiver has acknowledged the message.',
  'no-ack': 'Mark or delete each row only after its own message has been acknowledged.',
  'claim-stays':
    'If that update claims the row or marks it as failed, make sure that something selects it again, for example when a lease expires. If a periodic job does so, shorten its interval or increase --recovery-timeout.',
  cursor:
    'A cursor on the highest id or timestamp skips such a row. Mark each row as sent, or read only rows from transactions older than pg_snapshot_xmin.',
  'confirms-first':
    "Confirm only after the receiver's acknowledgment. pg_logical_slot_get_changes confirms on read, so instead peek at the changes, publish them, and then advance the slot.",
  'starts-ahead':
    'Use one permanent slot, and resume from its position. A snapshot misses deleted rows, so in Debezium, set snapshot.mode=no_data.',
  'lost-update':
    'To prevent a lost update, compute the value in the UPDATE statement, or read what it depends on with SELECT ... FOR UPDATE.',
  'check-then-act':
    "A SELECT does not see the other transaction's row. Use a unique constraint, or lock a row that both depend on before any check.",
  unordered:
    'Process the items of one key one after the other, oldest first. If they come from a table, sort them by a unique, increasing column.',
  overtakes: 'To keep the order, do not send an event until all earlier ones with the same key have succeeded.',
  backpressure:
    'If a full buffer or a busy worker pool drops work, apply backpressure: wait for free capacity before you accept more.',
  'batch-boundary':
    'Check what happens when a batch or a buffer is full: paging, the cursor, what is acknowledged, and whether the next batch is read.',
  'fails-on-repeat':
    "If the conflict is with the input's own first delivery, treat the input as processed, and acknowledge it.",
  'fetch-not-retried':
    'Keep polling after such an error, because no rebalance follows it. Or exit, so that the process is restarted.',
  'offset-not-reset':
    'On OFFSET_OUT_OF_RANGE, raise an alert and continue from the earliest offset (auto.offset.reset=earliest), or exit. If it stops on purpose, set "on-retention: stops".',
  'awaits-deleted-offset':
    'If the startup waits for a particular record, compare the consumer position with the end offset instead, and request the offsets again if reading makes no progress.',
  'not-retried':
    'After an error, retry the same record, on a new connection if the old one is broken. Or exit, so that the process is restarted.',
  'stops-trying':
    'Keep retrying after an error, on a new connection if the old one is broken. Or exit, so that the process is restarted.',
  'no-reconnect':
    'Reopen a connection when it closes, and then retry the unfinished work. Or exit, so that the process is restarted.',
  'silent-stream':
    'To notice that, send a status update every few seconds, or reconnect when keepalives stop arriving.',
  'missed-wake-up':
    'If a worker waits for a notification, check for pending work before each wait, or wait with a timeout.',
  'poison-blocks':
    'Send a record that can never be processed to a dead-letter topic or table, and then commit its offset. If the client deserializes records before your handler gets them, catch those errors too.',
  'poison-drops':
    'Send a record that can never be processed to a dead-letter topic or table, so that it can be inspected and replayed.',
  'poison-spreads':
    'Set only the poison record aside, and commit no offset past a record that is neither processed nor dead-lettered.',
  'refusal-blocks':
    'Do not retry a request that can never succeed. Mark its work as failed or dead-letter it, and go on with the other inputs.',
  'refusal-drops': 'Store the refused work, for example as a dead letter, so that it can be inspected and replayed.',
  'refusal-spreads': 'Set only the refused request aside, and mark other work as done only after it has succeeded.',
  'timeout-as-failure':
    'After a timeout, the result is unknown. Retry with the same idempotency key, or keep the status pending until you learn the result.',
  'poison-parks-key':
    'Parking it too is correct if that keeps the records of one key in order. Records with other keys need not be parked.',
  'replay-unordered': 'Store each dead letter with its original position, and replay them in that order.',
  'replay-drops':
    'Make sure that a dead-lettered message does not count as processed, and remove it only after its replay has succeeded.',
  'replay-repeats': 'Replay a message unchanged, with any id that it has, through the same idempotent handler.',
  'goes-on':
    'Go on only after that request has succeeded. After an error status or a timeout, retry it, or leave the work unfinished for a later attempt.',
};
