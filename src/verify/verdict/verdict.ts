import { notTested } from '../model/evidence.ts';
import { isViolation } from '../model/expectations.ts';
import type { ScheduleResult } from '../model/result.ts';
import type { CannotVerify, SetupError } from '../model/setup-error.ts';
import { hasFired, type Severity, scheduleSeverity } from './severity.ts';
import { scheduleFinding } from './symptoms.ts';

export type Verdict = 'passed' | 'failed' | 'inconclusive' | 'invalid';

export interface VerdictInput {
  readonly results: readonly ScheduleResult[];
  /** The results whose bug a `known` entry accepts. */
  readonly accepted: readonly ScheduleResult[];
  readonly hasBaseline: boolean;
  /** Whether some records could not be decoded with their schema. */
  readonly hasUndecoded?: boolean;
  readonly stoppedBy: CannotVerify | 'interrupt' | null;
  /** The number of warnings that are not tied to a schedule. */
  readonly generalWarnings: number;
  readonly isStrict: boolean;
}

/** A finding fails the verification even if other schedules were not tested, or a setup error ended the run. */
export function decideVerdict(input: VerdictInput): Verdict {
  const { results, accepted, hasBaseline, stoppedBy, generalWarnings, isStrict } = input;
  const severities = new Set(results.map((result) => reportedSeverity(result, accepted.includes(result))));
  if (severities.has('failed')) return 'failed';
  if (stoppedBy !== null && stoppedBy !== 'interrupt')
    return isServiceFailure(stoppedBy.setupError) ? 'failed' : 'invalid';
  if (isStrict && (severities.has('warning') || generalWarnings > 0)) return 'failed';
  if (!hasBaseline || input.hasUndecoded || stoppedBy !== null || severities.has('inconclusive')) return 'inconclusive';
  return results.some(hasFired) || severities.has('inapplicable') ? 'passed' : 'invalid';
}

/** If the fault-free runs turn out to disagree, a difference from the baseline shows no bug. */
export function withdrawIfBaselineVaries(result: ScheduleResult, stoppedBy: VerdictInput['stoppedBy']): ScheduleResult {
  const varies = stoppedBy !== 'interrupt' && stoppedBy?.setupError.kind === 'clean-runs-differ';
  const showsDifference = scheduleFinding(result) !== null || scheduleSeverity(result) === 'failed';
  return varies && showsDifference
    ? { ...result, outcome: notTested({ name: 'baseline-varies' }), questions: [] }
    : result;
}

/** A `known` entry accepts only a confirmed result. */
export function reportedSeverity(result: ScheduleResult, isAccepted: boolean): Severity {
  const severity = scheduleSeverity(result);
  return isAccepted && severity !== 'inconclusive' ? 'known' : severity;
}

/** Whether the error is a bug that the service shows even without faults. */
export function isServiceFailure(error: SetupError): boolean {
  const { kind } = error;
  if (kind === 'unmet-expectations') return error.unmet.every(isViolation);
  return ['unhandled', 'work-varies', 'work-repeats', 'events-repeat', 'inputs-fail', 'keeps-failing'].includes(kind);
}
