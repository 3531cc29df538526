import type { MistakeKind } from '../../../grade/mistakes.js';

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
    what: 'The simulator made a statement fail, and the program exited instead of answering.',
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
};
