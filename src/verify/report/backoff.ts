// Notices a service that is still backing off when its poison record counts as blocking.

import type { ScheduleResult } from '../model/result.ts';
import type { TimelineEvent } from '../model/timeline.ts';
import type { ReportView } from './view.ts';

/** The last pause must be this many times the first, and this long, so that jitter does not look like a backoff. */
const minBackoff = { growth: 2, milliseconds: 1000 };

const isFailedAttempt = (event: TimelineEvent): boolean =>
  event.kind === 'statement-fault' || (event.kind === 'fault' && event.fault === 'error');

/** Returns null unless the outcome is Blocked, and the pauses between the rejected attempts grew. */
export function backoffText({ outcome, timeline }: ScheduleResult, { words }: ReportView): string | null {
  if (outcome.kind !== 'poison' || outcome.poisonHandling.name !== 'blocks') return null;
  // The pause of a restart is no backoff.
  const stopIndex = timeline.findIndex(({ kind }) => kind === 'service' || kind === 'exited');
  const attempts = (stopIndex < 0 ? timeline : timeline.slice(0, stopIndex)).filter(isFailedAttempt);
  const pauses = attempts.slice(1).map(({ at }, index) => at - (attempts[index]?.at ?? at));
  const [first = 0] = pauses;
  const last = pauses.at(-1) ?? 0;
  if (last < Math.max(minBackoff.milliseconds, minBackoff.growth * first)) return null;
  return words.backingOff(Math.round(last / 1000));
}
