// Decides whether a schedule passed, failed or only warrants a warning.

import type { Finding, Outcome, PoisonHandling, ScheduleResult } from '../model/result.js';

export type OutcomeName =
  | Exclude<Outcome['kind'], 'finding' | 'poison'>
  | Finding['diagnosis']['name']
  | (typeof poisonOutcomeNames)[PoisonHandling['name']]
  | 'question'
  | 'suspected';

/**
 * `warning` and `known` count as neither passed nor failed. `known` can be assigned only after the schedules are
 * grouped into bugs.
 */
export type Severity = 'passed' | 'failed' | 'warning' | 'inconclusive' | 'known';

const poisonOutcomeNames = { blocks: 'blocked', drops: 'dropped', parks: 'kept' } as const;

export function outcomeName({ outcome, questions }: ScheduleResult): OutcomeName {
  if (outcome.kind === 'finding') return outcome.finding.diagnosis.name;
  if (outcome.kind === 'poison') return poisonOutcomeNames[outcome.fate.name];
  if (outcome.kind === 'out-of-time' && outcome.unconfirmed) return 'suspected';
  return outcome.kind === 'same' && questions.length > 0 ? 'question' : outcome.kind;
}

export const severityByOutcome: Readonly<Record<OutcomeName, Severity>> = {
  lost: 'failed',
  doubled: 'failed',
  'half-done': 'failed',
  stuck: 'failed',
  different: 'failed',
  reordered: 'warning',
  parked: 'warning',
  blocked: 'warning',
  dropped: 'warning',
  interleaved: 'warning',
  'needs-restart': 'warning',
  question: 'warning',
  'not-confirmed': 'warning',
  'not-fired': 'warning',
  impossible: 'warning',
  suspected: 'inconclusive',
  'out-of-time': 'inconclusive',
  kept: 'passed',
  'no-occasion': 'passed',
  same: 'passed',
};

export function scheduleSeverity(result: ScheduleResult): Severity {
  const { outcome } = result;
  if (outcome.kind === 'poison' && outcome.isMeant) return 'passed';
  const diagnosis = outcome.kind === 'finding' ? outcome.finding.diagnosis : null;
  return diagnosis?.name === 'reordered' && diagnosis.isForbidden ? 'failed' : severityByOutcome[outcomeName(result)];
}

export function hasFired({ outcome }: ScheduleResult): boolean {
  return outcome.kind === 'same' || outcome.kind === 'poison' || 'finding' in outcome;
}
