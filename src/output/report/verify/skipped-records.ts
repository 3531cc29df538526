// A consumer that moves on after an error loses the record only if it then commits a later offset. In other schedules,
// the same bug looks like a mere warning.

import type { ScheduleResult } from '../../../verify/model/result.js';
import { scheduleTrigger } from '../../../verify/model/schedule.js';
import { differingPlaces } from '../../../verify/verdict/symptoms.js';

/** Whether the warning is explained by `losses`, the schedules in which the consumer skipped a failed record. */
export function isExplainedBySkipping(warning: ScheduleResult, losses: readonly ScheduleResult[]): boolean {
  const { schedule, outcome } = warning;
  // The record was skipped when the write of its dead letter failed.
  if (outcome.kind === 'poison') return outcome.fate.name === 'drops' && schedule.faults[1]?.kind === 'error';
  const lostIn = losses.flatMap(differingPlaces);
  return (
    outcome.kind === 'needs-restart' &&
    scheduleTrigger(schedule) === 'error' &&
    differingPlaces(warning).some((place) => lostIn.includes(place)) &&
    isFailedRecordLast(warning)
  );
}

/**
 * Whether no input followed the last error, and our restart redelivered a record. A consumer that also ignores later
 * input has stopped, which is another bug.
 */
function isFailedRecordLast({ timeline }: ScheduleResult): boolean {
  const restart = timeline.findLastIndex((each) => each.kind === 'service' && each.what === 'stopped');
  const kinds = timeline.map(({ kind }) => kind);
  const error = kinds.findLastIndex((kind) => kind === 'fault' || kind === 'statement-fault' || kind === 'server');
  return restart > error && !kinds.slice(error, restart).includes('input') && kinds.includes('fetched', restart);
}
