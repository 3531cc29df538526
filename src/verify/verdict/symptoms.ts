// The properties that distinguish one finding from another.

import type { Difference } from '../compare/difference.ts';
import type { Finding, ScheduleResult } from '../model/result.ts';
import { type OutcomeName, outcomeName } from './severity.ts';

/** The finding of the schedule, confirmed or not. */
export function scheduleFinding({ outcome }: ScheduleResult): Finding | null {
  if ('finding' in outcome) return outcome.finding;
  return outcome.kind === 'out-of-time' ? (outcome.unconfirmed ?? null) : null;
}

/** Returns the outcome name. For a suspected finding, returns the name that it would have if confirmed. */
export function impactName(result: ScheduleResult): OutcomeName {
  const { outcome } = result;
  return outcome.kind === 'out-of-time' && outcome.unconfirmed
    ? outcome.unconfirmed.diagnosis.name
    : outcomeName(result);
}

/** The differences of a finding, or of behavior that a setting accepts. */
export function reportedDifferences(result: ScheduleResult): readonly Difference[] {
  const { outcome } = result;
  if (outcome.kind === 'policy' && 'differences' in outcome.warning) return outcome.warning.differences;
  return scheduleFinding(result)?.differences ?? [];
}

/** The names of the tables, topics and stubs that differ. */
export function differingSinks(result: ScheduleResult): string[] {
  return [...new Set(reportedDifferences(result).map(({ sink }) => sink.name))];
}
