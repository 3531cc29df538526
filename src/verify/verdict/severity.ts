// Decides whether a schedule passed, failed or only warrants a warning.

import type { UntestedOutcome } from '../model/evidence.ts';
import type { PolicyWarning } from '../model/policy.ts';
import type { Finding, Outcome, PoisonHandling, ScheduleResult } from '../model/result.ts';
import { isUndecided } from '../model/stress.ts';

/**
 * `parked` and `kept` mean dead-lettered, `no-occasion` means not triggered, and `same` means equal to the baseline.
 * Users store these names, through {@link outcomeCode}.
 */
export type OutcomeName =
  | Exclude<Outcome['kind'], 'finding' | 'poison' | 'policy'>
  | PolicyWarning['name']
  | Finding['diagnosis']['name']
  | (typeof poisonOutcomeNames)[PoisonHandling['name']]
  | 'not-fired'
  | 'question'
  | 'suspected'
  | 'undecided';

/**
 * `warning`, `inapplicable` and `known` count as neither passed nor failed. `known` can be assigned only after the
 * schedules are grouped into bugs.
 */
export type Severity = 'passed' | 'failed' | 'warning' | 'inconclusive' | 'inapplicable' | 'known';

export const poisonOutcomeNames = {
  blocks: 'blocked',
  drops: 'dropped',
  parks: 'kept',
  contains: 'contained',
} as const;

type JudgedResult = Pick<ScheduleResult, 'outcome' | 'questions'>;

export function outcomeName({ outcome, questions }: JudgedResult): OutcomeName {
  if (outcome.kind === 'finding') return outcome.finding.diagnosis.name;
  if (outcome.kind === 'poison') return poisonOutcomeNames[outcome.poisonHandling.name];
  if (outcome.kind === 'policy') return outcome.warning.name;
  if (outcome.kind === 'out-of-time' && outcome.unconfirmed) return 'suspected';
  if (outcome.kind === 'not-tested' && outcome.reason.name === 'not-fired') return 'not-fired';
  if (outcome.kind === 'no-occasion' && isUndecided(outcome.reason)) return 'undecided';
  return outcome.kind === 'same' && questions.length > 0 ? 'question' : outcome.kind;
}

/** The name of an outcome in the reporters' output and in the library's results, which keep an older spelling. */
export type OutcomeCode = Exclude<OutcomeName, 'duplicated'> | 'doubled';

export function outcomeCode(name: OutcomeName): OutcomeCode {
  return name === 'duplicated' ? 'doubled' : name;
}

export const severityByOutcome: Readonly<Record<OutcomeName, Severity>> = {
  lost: 'failed',
  duplicated: 'failed',
  'half-done': 'failed',
  stuck: 'failed',
  different: 'failed',
  'needs-restart': 'failed',
  'gives-up': 'failed',
  'ignores-refusal': 'failed',
  'drops-refused': 'failed',
  overwritten: 'failed',
  reordered: 'warning',
  parked: 'warning',
  blocked: 'warning',
  dropped: 'warning',
  'head-of-line': 'warning',
  'long-session': 'warning',
  'skips-records': 'warning',
  'stops-on-fetch-error': 'warning',
  'stops-after-retention': 'warning',
  'affects-others': 'warning',
  'not-idempotent': 'warning',
  interleaved: 'warning',
  question: 'warning',
  'not-confirmed': 'warning',
  impossible: 'warning',
  suspected: 'inconclusive',
  'not-fired': 'inconclusive',
  'not-tested': 'inconclusive',
  'out-of-time': 'inconclusive',
  kept: 'passed',
  contained: 'passed',
  'no-occasion': 'inapplicable',
  undecided: 'inapplicable',
  same: 'passed',
};

export function scheduleSeverity(result: JudgedResult): Severity {
  const { outcome } = result;
  if ('isAccepted' in outcome && outcome.isAccepted) return 'passed';
  return outcome.kind === 'finding' ? findingSeverity(outcome.finding) : severityByOutcome[outcomeName(result)];
}

/** Returns the severity that a finding has once it is confirmed. */
export function findingSeverity({ diagnosis }: Finding): Severity {
  return diagnosis.name === 'reordered' && diagnosis.isForbidden ? 'failed' : severityByOutcome[diagnosis.name];
}

const firedByOutcome: Readonly<Record<Outcome['kind'], boolean>> = {
  same: true,
  poison: true,
  policy: true,
  finding: true,
  'needs-restart': true,
  'not-confirmed': true,
  'not-tested': false,
  'no-occasion': false,
  impossible: false,
  'out-of-time': false,
};

/** Whether the outcome says how the service handles the schedule's fault. */
export const hasFired = ({ outcome }: ScheduleResult): boolean => firedByOutcome[outcome.kind];

export function isUntested(outcome: Outcome): outcome is UntestedOutcome {
  return outcome.kind === 'not-tested' || outcome.kind === 'no-occasion' || outcome.kind === 'impossible';
}

/** The severity of a report entry. */
export type BugSeverity = Exclude<Severity, 'passed' | 'inapplicable'>;

export const severityOrder: readonly BugSeverity[] = ['failed', 'inconclusive', 'warning', 'known'];

export function worstSeverity(reproductions: readonly ScheduleResult[]): BugSeverity {
  const severities = reproductions.map(scheduleSeverity);
  if (severities.includes('failed')) return 'failed';
  return severities.includes('warning') ? 'warning' : 'inconclusive';
}

/** Whether the schedule fails, or would fail if its difference were confirmed. */
export function wouldFail(result: ScheduleResult): boolean {
  const { outcome } = result;
  const finding = outcome.kind === 'out-of-time' ? outcome.unconfirmed : null;
  return scheduleSeverity(finding ? { ...result, outcome: { kind: 'finding', finding } } : result) === 'failed';
}
