import type { BugPatternKind } from '../bug-patterns/bug-patterns.ts';

export interface BugPatternText {
  /** A heading, without a final period. */
  readonly name: string;
  readonly what: string;
  readonly advice: string;
}

export const bugPatterns: Readonly<Record<BugPatternKind, BugPatternText>> = {
  'offset-as-key': {
    name: 'Deduplication by offset',
    what: 'A republished event gets a new offset, so the inbox does not recognize the duplicate.',
    advice: "Use event_id from the record's value as the deduplication key.",
  },
  'ticket-as-key': {
    name: 'Deduplication by ticket id',
    what: 'A ticket has many events, and the inbox treats all but the first as duplicates.',
    advice: "Use event_id from the record's value as the deduplication key.",
  },
  'other-key': {
    name: 'Wrong deduplication key',
    what: 'The handler inserts a value other than the event id into the inbox.',
    advice: "Use event_id from the record's value as the deduplication key, unchanged.",
  },
  'no-inbox': {
    name: 'No inbox',
    what: 'The handler is not idempotent: it writes the history row without writing an inbox row first.',
    advice:
      'Use a transactional inbox: insert event_id into the inbox first, in the same transaction, and save the history row only if the id is new.',
  },
  'two-transactions': {
    name: 'Split transaction',
    what: 'The inbox row is committed without the history row, so a failure between them loses the event.',
    advice: 'Write both between one BEGIN and one COMMIT, on the same connection.',
  },
  'select-then-insert': {
    name: 'SELECT, then INSERT',
    what: 'This is a check-then-act race: two consumers can both find no inbox row, and both treat the event as new.',
    advice:
      'Rely on the unique constraint: send INSERT ... ON CONFLICT (event_id) DO NOTHING and check whether it inserted a row.',
  },
  'no-rows-is-error': {
    name: 'An empty result treated as an error',
    what: 'The inbox INSERT returns no row for a duplicate, and the handler answers unknown every time.',
    advice: 'If no row is returned (sql.ErrNoRows in Go), roll back and answer already-applied.',
  },
  'duplicate-is-error': {
    name: 'A duplicate treated as an error',
    what: 'The inbox INSERT fails with 23505 for a duplicate, and the handler answers unknown.',
    advice: 'Add ON CONFLICT (event_id) DO NOTHING or catch 23505, then roll back and answer already-applied.',
  },
  'saves-duplicate': {
    name: 'A duplicate saved again',
    what: 'The handler writes the history row of an event that is already stored.',
    advice: 'Check whether the inbox row was inserted. If not, roll back and answer already-applied.',
  },
  'swallowed-error': {
    name: 'A swallowed error',
    what: 'A statement failed and nothing was stored, but the handler reported success.',
    advice: 'Check every statement for errors. On an error, roll back and answer unknown.',
  },
  'applied-after-failed-commit': {
    name: '"applied" after a failed commit',
    what: 'The server did not confirm the COMMIT, but the handler answered applied.',
    advice: 'Answer unknown after any COMMIT error. On redelivery, the inbox shows whether the event was stored.',
  },
  'transaction-left-open': {
    name: 'A transaction left open',
    what: 'The handler answered without COMMIT or ROLLBACK, so its connection stays in the transaction.',
    advice: 'End the transaction before every answer, including after a duplicate or an error.',
  },
  'exits-on-error': {
    name: 'Exit on a database error',
    what: 'A statement failed, and the handler exited instead of answering.',
    advice:
      'Handle the error without log.Fatal, a panic or an uncaught exception: answer "unknown: TEXT" and keep reading.',
  },
  'no-reconnect': {
    name: 'No reconnect',
    what: 'After it lost its connection, the handler answered unknown to the next record without reaching the database.',
    advice: 'Use a pool, or open a new connection after an error.',
  },
  'nothing-stored': {
    name: '"applied" without a row',
    what: 'The handler answered applied, but committed no history row with this event id.',
    advice: 'Insert the inbox row and the history row, commit, and only then answer.',
  },
  'other-connection': {
    name: 'A statement outside the transaction',
    what: "A statement ran on a different connection from the transaction, so it commits separately and does not see the transaction's rows.",
    advice: 'Send every statement through the transaction (tx, client, session), not through the pool.',
  },
  'stray-rollback': {
    name: 'ROLLBACK on another connection',
    what: 'The handler sent BEGIN on one connection and ROLLBACK on another. The likely cause is a transaction sent through the pool, as with pool.query. Under load, its writes can then use different connections and commit separately.',
    advice:
      'Take one connection from the pool, and use it for the whole transaction, from BEGIN to COMMIT or ROLLBACK.',
  },
  'row-before-marker': {
    name: 'History row committed before the inbox row',
    what: 'The history row is committed without the inbox row, so after a failure between them the event looks new.',
    advice: 'Write both between one BEGIN and one COMMIT, on the same connection.',
  },
  'commit-after-error': {
    name: 'A COMMIT after a failed write',
    what: 'The INSERT of the history row failed, and the handler committed the inbox row anyway, so the event is lost.',
    advice: 'After a failed write, roll back the whole transaction, not only a savepoint, and answer unknown.',
  },
  'deletes-row': {
    name: 'A stored row deleted',
    what: 'The handler deletes a history row that this or another delivery already committed.',
    advice: 'Do not delete rows. ROLLBACK is enough to clean up a failed attempt.',
  },
  'overwrites-duplicate': {
    name: 'A duplicate changes the row',
    what: 'The handler updates the history row of an event that is already stored.',
    advice: 'Check whether the inbox row was inserted. If not, write nothing and answer already-applied.',
  },
  'applied-for-duplicate': {
    name: '"applied" for a duplicate',
    what: 'Another delivery stored the event, but the handler answered applied.',
    advice: 'Base the answer on the inbox INSERT: already-applied if it inserted no row.',
  },
  'any-constraint': {
    name: 'Any constraint violation treated as a duplicate',
    what: 'The handler answered already-applied after a NOT NULL, CHECK or foreign key violation, so the event is silently lost.',
    advice: 'Answer already-applied only for 23505 on the inbox key, and unknown for any other error.',
  },
  'answer-before-commit': {
    name: 'Success reported before COMMIT',
    what: 'The handler answered applied and committed afterwards, so the offset can advance even if the COMMIT fails.',
    advice: 'Answer only after COMMIT succeeds.',
  },
  'exits-on-invalid': {
    name: 'Exit on an invalid record',
    what: 'The record is a poison message: it is redelivered after each restart, so the handler never gets past it.',
    advice: 'Catch parsing and validation errors: answer "unknown: TEXT" and keep reading.',
  },
  'accepts-invalid': {
    name: 'An invalid record reported as stored',
    what: 'The record is not a complete event, but the handler answered applied or already-applied, so the offset moves past it.',
    advice:
      'Require all five fields, without defaults. If one is missing or unreadable, write nothing and answer "unknown: TEXT".',
  },
  'memory-decides': {
    name: 'Deduplication bypasses the inbox',
    what: 'The handler answered already-applied without checking the inbox for this event, and the event is not stored.',
    advice: 'Do not deduplicate by offset, or by ids cached before COMMIT. Use the result of the inbox INSERT.',
  },
  'other-duplicate-test': {
    name: 'A new event treated as a duplicate',
    what: 'The handler answered already-applied for an event that is not stored.',
    advice:
      'An event is a duplicate only if a committed inbox row has the same event_id. A similar row, a later timestamp or a held lock does not prove that.',
  },
  'wrong-values': {
    name: 'Wrong values in the row',
    what: 'The values in the stored row differ from those in the event.',
    advice:
      'Store each field unchanged in the column with the same name. Pass the values as parameters, and keep the time zone and the fractional seconds of changed_at.',
  },
  'rejects-valid': {
    name: 'A valid record rejected',
    what: 'The record goes to the dead-letter topic, although a retry could store it.',
    advice: 'Answer rejected only if the record itself is invalid. After a database error, answer "unknown: TEXT".',
  },
  'wrong-answer': {
    name: 'The answer does not match the result',
    what: 'The reported outcome differs from what the handler did in the database.',
    advice:
      'Answer applied if this delivery committed the event, already-applied if an earlier one did, and unknown only after an error.',
  },
  'never-stored': {
    name: 'A valid event is never stored',
    what: 'The handler keeps answering unknown for the event after the faults have stopped.',
    advice:
      'Fix the error reported in that answer. Accept any text in a field, pass the values as parameters, return each connection to the pool, and replace broken connections.',
  },
};
