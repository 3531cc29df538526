import type { StepSkipped } from '../../trace/skip-event.ts';

/** Why a step was skipped or not checked. */
export const skipped: Readonly<Record<StepSkipped['why'], (subject: string, holds?: StepSkipped['holds']) => string>> =
  {
    dead: (subject) => `not taken: ${subject} is dead; restart it first`,
    'not-started': (subject) => `skipped: ${subject} is not running; start it first`,
    running: (subject) => `skipped: ${subject} is already running`,
    'all-endless': (units) => `stopped: the processes still find work after ${units} units of work`,
    unsettled: (group) => `stopped: group ${group} does not become stable`,
    'has-members': (members) => `refused: the group has members (${members})`,
    waiting: (subject) => `not taken: ${subject} waits for a reply`,
    frozen: (subject) => `not taken: ${subject} stands still; thaw it first`,
    'not-frozen': (subject) => `not taken: ${subject} does not stand still`,
    endless: (subject) => `stopped: ${subject} still finds work and would go on for ever`,
    'never-came': (subject) => `stopped at the end of the unit of work: it never came to ${subject}`,
    'no-value': (subject, holds) => `not taken: ${subject} has no value here${holds ? describeAvailable(holds) : ''}`,
    'transaction-open': (subject) =>
      `the scenario's own invariants cannot be asked while ${subject} has a transaction open; end it before`,
    'no-session': (subject) => `not taken: ${subject} has no session open`,
    'nothing-to-replay': (subject) => `not taken: ${subject} has not so many commits left to replay`,
    'item-in-transaction': (subject) =>
      `not judged: ${subject} has a transaction open; "writes" stands beside the statement that commits, "reads" beside a query of its own`,
    'no-column': (subject, holds) =>
      `not judged: the answer has no column ${subject}${holds ? `; it has ${holds.columns.join(', ') || 'none'}` : ''}`,
    refused: (subject) => `not taken: Kafka refuses it, ${subject}`,
    'no-retry-left': (subject) => `not taken: "${subject}" allows no further attempt`,
  };

/** For an expression without a value: describes the rows or records that exist, and how to refer to them. */
function describeAvailable({ what, count, columns }: NonNullable<StepSkipped['holds']>): string {
  const singular = what === 'rows' ? 'row' : 'record';
  if (count === 0) return `: there are no ${what}`;
  const parts = `${what === 'rows' ? 'the columns' : 'the parts'} ${columns.join(', ')}`;
  return `: there ${count === 1 ? `is 1 ${singular}` : `are ${count} ${what}`} with ${parts}; write first, last or a number from 0, then one of these`;
}
