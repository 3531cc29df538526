// Explains why a schedule is not a pass, and what limits a pass has.

import { durationText } from '../../common/text/duration.ts';
import type { Bound, UntestedOutcome } from '../model/evidence.ts';
import type { ScheduleResult } from '../model/result.ts';
import type { Schedule } from '../model/schedule.ts';
import { watchTimes } from '../model/timing.ts';
import { heldOperationText } from './phrases.ts';
import type { ReportView } from './view.ts';

export function untestedText(outcome: UntestedOutcome, schedule: Schedule, view: ReportView): string {
  const { evidence } = view.words;
  switch (outcome.kind) {
    case 'not-tested':
      return evidence.notTested(outcome.reason);
    // The stored code for a fault that was never triggered.
    case 'no-occasion':
      if (outcome.reason === 'serialized') return evidence.serialized(heldOperationText(schedule.faults[0], view));
      return evidence.cannotApply[outcome.reason];
    case 'impossible':
      return evidence.fixedPort;
  }
}

export function boundText(bound: Bound, { words: { evidence }, lang }: ReportView): string {
  const wholeSeconds = Math.max(1, Math.floor(bound.milliseconds / 1000));
  const duration = durationText(wholeSeconds * 1000, lang);
  if (bound.name === 'no-timeout') return evidence.noTimeout(duration);
  return bound.name === 'hold' ? evidence.heldFor(duration) : evidence.outageLasted(duration, bound.attempts);
}

/** States what the passes do not cover: work after the watch time, and faults that last longer than ours. */
export function limitLines(results: readonly ScheduleResult[], view: ReportView): string[] {
  if (!results.some(({ outcome }) => outcome.kind === 'same')) return [];
  const { baseline: baselineWatchTime, schedule: scheduleWatchTime } = watchTimes(view.service);
  const bounds = results.flatMap(({ schedule: { id }, outcome }) =>
    outcome.kind === 'same' && outcome.bound && outcome.bound.name !== 'no-timeout'
      ? { id, text: boundText(outcome.bound, view) }
      : [],
  );
  // A replay prints each bound with its schedule.
  const groups = view.subject.replay === null ? [...Map.groupBy(bounds, ({ text }) => text)] : [];
  return [
    ...groups.map(([text, group]) => `${group.map(({ id }) => id).join(', ')}: ${text}`),
    view.words.evidence.watchTimes(
      durationText(scheduleWatchTime, view.lang),
      durationText(baselineWatchTime, view.lang),
    ),
  ].flatMap((text) => view.item(text, 0));
}
