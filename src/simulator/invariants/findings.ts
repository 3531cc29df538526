import { limits } from '../../common/base/limits.ts';
import type { Evidence, Verdict } from './invariant.ts';

/** Collects evidence for a verdict. `exercised` is true once the invariant has had something to check. */
export interface Findings<Code extends string> {
  exercised: boolean;
  readonly evidence: Evidence<Code>[];
  furtherEvidence: number;
}

export function newFindings<Code extends string>(): Findings<Code> {
  return { exercised: false, evidence: [], furtherEvidence: 0 };
}

/** Keeps the first few entries and only counts the rest, which tend to repeat them. */
export function addEvidence<Code extends string>(findings: Findings<Code>, evidence: Evidence<NoInfer<Code>>): void {
  findings.exercised = true;
  if (findings.evidence.length < limits.evidencePieces) findings.evidence.push(evidence);
  else findings.furtherEvidence++;
}

export function toVerdict<Code extends string>({
  exercised,
  evidence,
  furtherEvidence,
}: Findings<Code>): Verdict<Code> {
  if (!exercised) return { verdict: 'not-exercised', evidence: [], furtherEvidence: 0 };
  return { verdict: evidence.length > 0 ? 'violated' : 'holds', evidence, furtherEvidence };
}

export function notExercisedVerdict<Code extends string>(reason: Omit<Evidence<Code>, 'step'>): Verdict<Code> {
  return { verdict: 'not-exercised', evidence: [], furtherEvidence: 0, reason };
}
