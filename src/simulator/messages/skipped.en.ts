import { limits } from '../../common/base/limits.ts';
import { durationText } from '../../common/text/duration.ts';
import type { Activity, RemainingMember, StepSkipped } from '../trace/skip-event.ts';

/** Why a step was skipped or not checked. */
export const skipped: Readonly<Record<StepSkipped['why'], (subject: string, skip: StepSkipped) => string>> = {
  dead: (subject) => `skipped: ${subject} is not running; restart it first`,
  waiting: (subject) => `skipped: ${subject} is waiting for a reply`,
  frozen: (subject) => `skipped: ${subject} is frozen; thaw it first`,
  'not-frozen': (subject) => `skipped: ${subject} is not frozen`,
  'not-started': (subject) => `skipped: ${subject} is not running; put "start: ${subject}" before this step`,
  running: (subject, { details }) => `skipped: ${whyNotStarted[details?.activity ?? 'running'](subject)}`,
  endless: (subject, { details }) => {
    const someUnits = `write "run: ${subject}" with "times: 3"`;
    if (details?.limit === 'attemptsPerRecord')
      return `stopped: ${subject} keeps finding work and would never finish (the limit is ${limits.attemptsPerRecord} failed attempts for one record). To show the retries, ${someUnits}; the invariant drained reports a stuck consumer`;
    if (details?.limit === 'busyPolls')
      return `stopped: ${subject} still finds work after the limit of ${limits.busyPolls} polls in a row. To let it go on, write "run: { until: idle }"`;
    const cause =
      details?.limit === 'requeues'
        ? `keeps sending records to its own topic (the limit is ${limits.requeues} in a row)`
        : 'keeps finding work and would never finish';
    return `stopped: ${subject} ${cause}. To show a part of that, ${someUnits}`;
  },
  'all-endless': (units) =>
    `stopped: the processes still find work after the limit of ${units} units of work; run them one by one, with "times"`,
  unsettled: (group) =>
    `stopped: group ${group} is not stable after the limit of ${durationText(limits.settlingMilliseconds, 'en')}; use "advance"`,
  'has-members': (members, { details }) =>
    [
      `refused: offsets can be reset only while the group has no members, and it has ${members}`,
      ...adviseOnMembers(details?.members ?? []),
      'If you mean the refusal, add an "expect"',
    ].join('. '),
  'never-came': (subject, { occurrence = 1 }) =>
    occurrence > 1
      ? `the unit of work ended before ${subject} number ${occurrence}; "occurrence" counts within one unit of work, so add a "run" step for each earlier unit`
      : `the unit of work ended without reaching ${subject}`,
  'no-value': (subject, { holds: savedValue }) =>
    `skipped: ${subject} has no value here${savedValue ? describeSavedValue(savedValue) : ''}`,
  'transaction-open': (subject) =>
    `custom invariants cannot be checked while ${subject} has a transaction open; end it first`,
  'no-session': (subject) => `skipped: ${subject} has no session open`,
  'nothing-to-replay': (subject) => `skipped: ${subject} does not have that many commits left to replay`,
  'item-in-transaction': (subject) =>
    `not checked: ${subject} has a transaction open; put "writes" on the statement that commits, and "reads" on a query outside a transaction`,
  'no-column': (subject, { holds: savedValue }) =>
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

function describeStopping(name: string, awaited: string): string {
  return `${name} got SIGTERM, but still waits for ${awaited}; end that wait before this step`;
}

const whyNotStarted: Readonly<Record<Activity, (name: string) => string>> = {
  running: (name) => `${name} is already running; put "stop: ${name}" before this step, or remove it`,
  frozen: (name) => `${name} is still running, but frozen; use "thaw: ${name}" or "restart: ${name}" instead`,
  'stopping-at-lock': (name) => describeStopping(name, 'a lock'),
  'stopping-at-reply': (name) => describeStopping(name, 'a reply'),
};

/** One sentence for each thing that must happen before the group is empty. */
function adviseOnMembers(members: readonly RemainingMember[]): string[] {
  const sentences = members.flatMap(({ name, activity, isStatic }) => {
    const removals = {
      running: `Put "stop: ${name}" before this step`,
      scripted: `Put "${name}: leave" before this step`,
      'stopping-at-lock': describeStopping(name, 'a lock'),
      'stopping-at-reply': describeStopping(name, 'a reply'),
    };
    const expiry = `${isStatic ? 'The static' : 'The inactive'} member ${name} stays in the group until its session expires`;
    if (activity === 'silent') return [expiry];
    return isStatic ? [removals[activity], expiry] : [removals[activity]];
  });
  const mustExpire = members.some(({ activity, isStatic }) => activity === 'silent' || isStatic);
  return [...new Set(sentences), ...(mustExpire ? ['Wait for that with "run: { until: idle }"'] : [])];
}
