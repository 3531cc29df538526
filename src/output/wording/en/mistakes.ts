import type { MistakeKind } from '../../../simulator/grade/mistakes.js';

export interface MistakeText {
  /** A heading, without a full stop. */
  readonly name: string;
  readonly what: string;
  readonly advice: string;
}

export const mistakes: Readonly<Record<MistakeKind, MistakeText>> = {
  'offset-as-key': {
    name: 'The offset as the key',
    what: 'A republished event gets a new offset, so the inbox does not recognise it.',
    advice: "Use event_id from the record's value as the key.",
  },
  'ticket-as-key': {
    name: 'The ticket as the key',
    what: 'A ticket has many events, and the inbox takes all but the first for duplicates.',
    advice: "Use event_id from the record's value as the key.",
  },
  'other-key': {
    name: 'The key is not event_id',
    what: 'The program writes a marker with another value than the id of the event.',
    advice: "Use event_id from the record's value as the key, unchanged.",
  },
  'no-inbox': {
    name: 'No inbox',
    what: 'The program writes the history row without writing a marker first.',
    advice:
      'Insert event_id into the inbox first, in the same transaction, and save the row only if the marker is new.',
  },
  'two-transactions': {
    name: 'Two transactions',
    what: 'The marker is committed without the history row, so a failure between them loses the event.',
    advice: 'Write both between one BEGIN and one COMMIT, on the same connection.',
  },
  'select-then-insert': {
    name: 'SELECT, then INSERT',
    what: 'Two consumers can both find no marker, and both treat the event as new.',
    advice:
      'Let the unique key decide: send INSERT ... ON CONFLICT (event_id) DO NOTHING and check whether it inserted a row.',
  },
  'no-rows-is-error': {
    name: 'An empty result treated as an error',
    what: 'The INSERT of the marker returns no row for a duplicate, and the program answers unknown every time.',
    advice: 'If no row comes back (sql.ErrNoRows in Go), roll back and answer already-applied.',
  },
  'duplicate-is-error': {
    name: 'A duplicate treated as an error',
    what: 'The INSERT of the marker fails with 23505 for a duplicate, and the program answers unknown.',
    advice: 'Add ON CONFLICT (event_id) DO NOTHING or catch 23505, then roll back and answer already-applied.',
  },
  'saves-duplicate': {
    name: 'A duplicate saved again',
    what: 'The program writes the history row of an event that is already stored.',
    advice: 'Check whether the marker was inserted. If not, roll back and answer already-applied.',
  },
  'swallowed-error': {
    name: 'A swallowed error',
    what: 'A statement failed and nothing was stored, but the program reported success.',
    advice: 'Check the error of every statement. After one, roll back and answer unknown.',
  },
  'applied-after-failed-commit': {
    name: '"applied" after a failed commit',
    what: 'The server did not confirm the COMMIT, but the program answered applied.',
    advice: 'Answer unknown after any error of COMMIT. The next delivery finds out whether the event was stored.',
  },
  'transaction-left-open': {
    name: 'A transaction left open',
    what: 'The program answered without COMMIT or ROLLBACK, so its connection stays in the transaction.',
    advice: 'End the transaction before every answer, also after a duplicate or an error.',
  },
  'exits-on-error': {
    name: 'An exit after a database error',
    what: 'A statement failed, and the program exited instead of answering.',
    advice:
      'Handle the error without log.Fatal, a panic or an uncaught exception: answer "unknown: TEXT" and keep reading.',
  },
  'no-reconnect': {
    name: 'No reconnect',
    what: 'After it lost its connection, the program answered unknown to the next record without reaching the database.',
    advice: 'Use a pool, or open a new connection after an error.',
  },
  'nothing-stored': {
    name: '"applied" without a row',
    what: 'The program answered applied, but committed no history row with the id of the event.',
    advice: 'Insert the marker and the history row, commit, and only then answer.',
  },
  'other-connection': {
    name: 'Another connection than the transaction',
    what: "A statement went through another connection than its transaction, so it is committed alone and does not see that transaction's rows.",
    advice: 'Send every statement through the transaction (tx, client, session), not through the pool.',
  },
  'row-before-marker': {
    name: 'The row committed before the marker',
    what: 'The history row is committed without the marker, so after a failure between them the event looks new.',
    advice: 'Write both between one BEGIN and one COMMIT, on the same connection.',
  },
  'commit-after-error': {
    name: 'A COMMIT after a failed write',
    what: 'The INSERT of the history row failed, and the program committed the marker anyway, so the event is lost.',
    advice: 'After a failed write, roll back the whole transaction, not only a savepoint, and answer unknown.',
  },
  'deletes-row': {
    name: 'A stored row deleted',
    what: 'The program deletes a history row that this or another delivery has committed.',
    advice: 'Delete nothing. ROLLBACK is all the clean-up that a failed attempt needs.',
  },
  'overwrites-duplicate': {
    name: 'A duplicate changes the row',
    what: 'The program updates the history row of an event that is already stored.',
    advice: 'Check whether the marker was inserted. If not, write nothing and answer already-applied.',
  },
  'applied-for-duplicate': {
    name: '"applied" for a duplicate',
    what: 'Another delivery stored the event, but the program answered applied.',
    advice: 'Take the answer from the INSERT of the marker: already-applied if it inserted no row.',
  },
  'any-constraint': {
    name: 'Any violated constraint treated as a duplicate',
    what: 'A NOT NULL, CHECK or foreign key violation was answered already-applied, so the event is dropped without a trace.',
    advice: 'Answer already-applied only for 23505 on the key of the inbox, and unknown for any other error.',
  },
  'answer-before-commit': {
    name: 'The answer before the COMMIT',
    what: 'The program answered applied and committed afterwards, so the offset can advance although the COMMIT fails.',
    advice: 'Answer only after COMMIT has returned without an error.',
  },
  'exits-on-invalid': {
    name: 'An exit on an invalid record',
    what: 'The record comes again after each restart, so the program would never get past it.',
    advice: 'Parse and validate inside the error handling: answer "unknown: TEXT" and keep reading.',
  },
  'accepts-invalid': {
    name: 'An invalid record reported as stored',
    what: 'The record is no complete event, but the program answered applied or already-applied, so the offset moves past it.',
    advice:
      'Require all five fields, without defaults. If one is missing or unreadable, write nothing and answer "unknown: TEXT".',
  },
  'memory-decides': {
    name: 'A duplicate decided without the inbox',
    what: 'The program answered already-applied without asking the inbox about this event, and the event is not stored.',
    advice: 'Do not trust offsets, or ids remembered before their COMMIT. Let the INSERT of the marker decide.',
  },
  'other-duplicate-test': {
    name: 'A new event treated as a duplicate',
    what: 'The program answered already-applied for an event that is not stored.',
    advice:
      'Only a committed marker with the same event_id makes a duplicate. A similar row, a later time or a busy lock does not.',
  },
  'wrong-values': {
    name: 'Wrong values in the row',
    what: 'The stored row does not hold the values of its event.',
    advice:
      'Store each field unchanged in the column of its name. Pass the values as parameters, and keep the time zone and the fraction of changed_at.',
  },
  'rejects-valid': {
    name: 'A valid record rejected',
    what: 'The record goes to the dead-letter topic, although another delivery could store it.',
    advice: 'Answer rejected only if the record itself is invalid. After a database error, answer "unknown: TEXT".',
  },
  'wrong-answer': {
    name: 'The answer does not match the result',
    what: 'The program did one thing and reported another.',
    advice:
      'Answer applied if this delivery has committed the event, already-applied if an earlier one has, and unknown only after an error.',
  },
  'never-stored': {
    name: 'A valid event is never stored',
    what: 'The program answers unknown for it, although nothing fails any more.',
    advice:
      'Mend the error that its answer names. Accept any text in a field, pass the values as parameters, return each connection to the pool, and replace a broken one.',
  },
};
