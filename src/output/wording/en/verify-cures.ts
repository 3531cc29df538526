/** verify sees only the servers, so each text names the usual cause and not a certain one. */
export const cures = {
  'no-inbox':
    'Usually the handler has no inbox. Insert the id of the event into a table with a unique key, in the transaction that does the work, and skip the work if the id is there.',
  'inbox-ignored':
    'The handler writes an inbox, and still does a repeat again. Usually it does not look whether its INSERT has added a row, or the key is not the id of the event.',
  'kafka-transaction':
    'A Kafka transaction covers only records and offsets: after an abort the input comes again, and the rows are still there. The usual cure is an inbox: insert the id of the event under a unique key, in the database transaction that does the work.',
  'read-uncommitted':
    "The usual cure is isolation.level=read_committed. The Java client's default, read_uncommitted, also hands out the records of aborted transactions.",
  'marker-last':
    'Usually the work and its marker are in two transactions. Write both between one BEGIN and one COMMIT.',
  'select-then-insert':
    'Usually the handler checks with SELECT and then inserts, so both copies find nothing. Let a unique key decide: INSERT ... ON CONFLICT DO NOTHING, and do the work only if a row was inserted.',
  'repeated-request':
    'Usually a request or its transaction is repeated after an unknown outcome. Store an id that the client chooses under a unique key, in the same transaction, and answer a repeat from what is stored.',
  'new-id':
    'Usually each send makes a new event id, or none, so a consumer cannot recognize the copy. Make the id once and store it with the outbox row, or derive it from the id of the input.',
  'idempotency-key':
    'No transaction takes an outside call back. The usual cure is an Idempotency-Key header that is the same in every attempt, such as the id of the event.',
  'starts-at-latest':
    'The group had no committed offset, and after the restart it began at the end of the log. The usual cure is auto.offset.reset=earliest.',
  'auto-commit':
    'Usually auto-commit is on: a timer commits the offset of a record that is still being handled. Turn it off, and commit the offset after the transaction.',
  'offset-first':
    'The offset was committed before the work, usually by the code or by auto-commit. Commit the transaction first and the offset second.',
  'marker-first':
    'Usually a marker or a part of the work is committed alone, and the next attempt takes it for the whole. Write all of it between one BEGIN and one COMMIT.',
  'gives-up':
    "Usually the error handler gives up after a few attempts and skips the record, as Spring's default one does. Retry a passing error without a limit, or move the record to a dead-letter topic.",
  skipped:
    'Usually the error is swallowed, or the consumer goes on to the next record, whose offset commit covers this one. After an error, handle the same record again.',
  'false-success':
    'Usually the error is swallowed, or the work goes on in memory after the response. Respond with success only after COMMIT has succeeded.',
  'marker-outside':
    'Usually the handler marks the event as seen outside the database, as with a key in Redis, before its COMMIT. The mark outlasts the failure, so the event is skipped when it comes again. Keep the mark in an inbox table, in the transaction that does the work.',
  'command-ignores-error':
    'The command has exited with 0, and its work is missing. If it overlooks errors, mend the command: curl needs --fail, and a script set -e. Otherwise the service answers with a success before its COMMIT has succeeded.',
  'in-memory':
    'Usually the work waits in memory after its input is acknowledged. Acknowledge the input only after COMMIT.',
  'marks-first':
    'Usually the relay marks or deletes the outbox row before it sends. Send first, and mark the row after the ack.',
  'no-ack':
    "Usually the relay marks the outbox row without waiting for the broker's ack, or ignores its error. Mark the row only after the ack.",
  'confirms-first':
    "Usually the relay confirms a position to its slot before the broker's ack, and PostgreSQL never sends that transaction again. Confirm only after the ack. pg_logical_slot_get_changes confirms as it reads, so peek, send, and then advance.",
  'starts-ahead':
    'Usually the relay starts at the end of the WAL and not where its slot stands: the slot is temporary or new, or the relay takes a snapshot, which lacks a deleted row. Keep one slot, and go on from it. In Debezium, set snapshot.mode=no_data.',
  'acks-0':
    'With acks=0 the broker sends no reply, so a record that meets an error or a closed connection looks sent. Set acks=all.',
  'unlocked-worker':
    'Usually the workers of both copies pick the same waiting row. Pick it with SELECT ... FOR UPDATE SKIP LOCKED, in the transaction that does the work and marks it.',
  'claim-stays':
    'Usually the relay has claimed the outbox row and never returns to it. Let a claim expire. If yours expires later than verify waits, raise --patience.',
  'dual-write':
    'Usually the service writes to the database and sends separately, and no transaction covers both. Store the message in an outbox table in the same transaction, and let a relay send it.',
  'fails-on-repeat':
    'Usually the record comes again, fails on what its first delivery has stored, such as a unique key, and is retried for ever. Treat a duplicate as handled, and commit its offset.',
  'never-recovers':
    'Usually the handler does not recover from the error, or never commits this offset. Roll back, handle the record again, and then commit the offset.',
  leftover:
    'Usually the killed process has left a lock or a marker that the next start waits for. Let it expire, or tie it to a transaction or a session.',
  parked:
    'That is fine if an alert fires and the work can be replayed. Usually only an invalid record is parked, and a passing error is retried.',
  'took-for-refusal':
    'Usually the service has taken a passing error for a final answer, or has repeated only a part of the work. After an error, roll back and repeat all of it.',
  overtakes:
    'Usually the relay goes on to the next row while a failed one waits for its retry. Send no row while an earlier row with the same key is unsent.',
  'stops-trying':
    'Usually the work is not tried again after an error: a loop has ended, or waits for ever. Retry it, or let the process exit.',
  'silent-stream':
    'Usually the relay only reads its replication connection, so it never learns that the server has gone. Send a status update every few seconds, or connect again when no keepalive has come for a while.',
  'no-reconnect':
    'Usually a connection is opened once and never again, as one for LISTEN or a lock. Open it again when it closes, and then look for the work that has come meanwhile.',
  'missed-wake-up':
    'Usually a worker waits for a signal, and the signal comes while it is still busy. Look for work once more before each wait, or give the wait a time limit.',
  'lost-update':
    'Usually the handler reads a row and writes back what it has worked out, while another does the same. Let the UPDATE do the sum, or read with SELECT ... FOR UPDATE.',
  'check-then-act':
    'Usually both inputs check with SELECT before either has committed, and both go ahead. Let a unique key decide, or lock the row that both depend on before the check.',
  cursor:
    'Usually the relay remembers the highest id or time that it has sent, and a row that commits later has a lower one. Mark each row as sent, or read only below pg_snapshot_xmin.',
  unordered:
    'Usually the items of a batch are handled side by side, or are read without ORDER BY. Handle those with one key in turn, oldest first.',
  'sends-in-background':
    'Usually the handler does not wait for its send, and the offset is committed while the message is still in memory. Wait for the ack, or flush, before the commit.',
  shutdown:
    'Usually the shutdown drops the records that are fetched but not handled, and then commits the end of the batch. Commit only the offsets of records that are done.',
  revoked:
    'Usually a consumer that loses its partition commits all that it has fetched. Commit only the offsets of records that are done.',
  'dead-letter-write':
    'Usually the error of the write to the dead letters is swallowed, and the offset is committed anyway. Commit it only after the record is stored there.',
  'poison-blocks':
    'Usually every error is retried. Move a record that does not parse, or that gets an error of class 22, to a dead-letter topic or table.',
  'poison-drops': 'A line in the log is easy to miss. Usually such a record goes to a dead-letter topic or table.',
  'poison-spreads':
    'Usually one bad record fails its whole batch, which is then given up. After such an error, handle the records of the batch one by one.',
  'not-repeatable':
    'Usually a second attempt does not do what the first did: it overwrites a newer value, or decides anew. Let a repeat find the stored result and change nothing.',
};
