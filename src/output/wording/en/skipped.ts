import type { StepSkipped } from '../../../simulator/trace/skip-event.js';

/** Why a step was skipped or not checked. */
export const skipped: Readonly<
  Record<StepSkipped['why'], (subject: string, savedValue?: StepSkipped['holds'], occurrence?: number) => string>
> = {
  dead: (subject) => `skipped: ${subject} is not running; restart it first`,
  waiting: (subject) => `skipped: ${subject} is waiting for a reply`,
  frozen: (subject) => `skipped: ${subject} is frozen; thaw it first`,
  'not-frozen': (subject) => `skipped: ${subject} is not frozen`,
  endless: (subject) => `stopped: ${subject} keeps finding work and would never finish`,
  'never-came': (subject, _, occurrence = 1) =>
    occurrence > 1
      ? `the unit of work ended before ${subject} number ${occurrence}; "occurrence" counts within one unit of work, so add a "run" step for each earlier unit`
      : `the unit of work ended without reaching ${subject}`,
  'no-value': (subject, savedValue) =>
    `skipped: ${subject} has no value here${savedValue ? describeSavedValue(savedValue) : ''}`,
  'transaction-open': (subject) =>
    `custom invariants cannot be checked while ${subject} has a transaction open; end it first`,
  'no-session': (subject) => `skipped: ${subject} has no session open`,
  'nothing-to-replay': (subject) => `skipped: ${subject} does not have that many commits left to replay`,
  'item-in-transaction': (subject) =>
    `not checked: ${subject} has a transaction open; put "writes" on the statement that commits, and "reads" on a query outside a transaction`,
  'no-column': (subject, savedValue) =>
    `not checked: the result has no column ${subject}${savedValue ? `; it has ${savedValue.columns.join(', ') || 'none'}` : ''}`,
  refused: (subject) => `skipped: Kafka returns the error ${subject}`,
  'no-retry-left': (setting) =>
    `skipped: the producer has no retry left for this record; raise "${setting}", or use "enqueue" to send it again as a new record`,
};

/** Describes the saved value, so the author can correct the expression. */
function describeSavedValue({ what: itemKind, count, columns }: NonNullable<StepSkipped['holds']>): string {
  if (count === 0) return `: there are no ${itemKind}`;
  const singularNoun = itemKind === 'rows' ? 'row' : 'record';
  const amount = count === 1 ? `is 1 ${singularNoun}` : `are ${count} ${itemKind}`;
  const fieldList = `${itemKind === 'rows' ? 'the columns' : 'the fields'} ${columns.join(', ')}`;
  return `: there ${amount} with ${fieldList}; write first, last or a number from 0, then one of these names`;
}
