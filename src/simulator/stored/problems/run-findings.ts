import { INVARIANTS } from '../../../common/model/names.ts';
import { escapeMultiline } from '../../../common/text/visible.ts';
import type { CheckedInvariant, Run } from '../../engine/run.ts';
import type { ProblemDocument } from '../../json-trace/document.ts';
import { eventsOf } from '../../trace/steps.ts';
import type { ShownCounts } from '../limits.ts';
import type { ProblemWords } from '../words/en.ts';
import { problemsOf } from './problems.ts';

/** One reason why a run did not end as expected. */
export interface RunFinding {
  readonly code: ProblemDocument['code'] | 'invariant';
  /** The 1-based line in the scenario, or null if no line applies. */
  readonly line: number | null;
  /** A sentence that names the line and branch, if any. A diff may follow on further lines. */
  readonly text: string;
}

/**
 * All reasons why the runs did not end as expected, including invariants. Empty if and only if their verdict is
 * `as-expected`.
 */
export function runFindings(runs: readonly Run[], wording: ProblemWords, shownCounts: ShownCounts): RunFinding[] {
  return runs.flatMap((run) => {
    const problems = problemsOf(run, wording, shownCounts).map(({ code, line, text }) => ({ code, line, text }));
    const { name } = run.branch;
    return [...invariantFindings(run, wording, shownCounts), ...problems].map(({ code, line, text }) => ({
      code,
      line,
      text: escapeMultiline(name === null ? text : wording.atEnd.inBranch(name, text)),
    }));
  });
}

export function invariantFindings(
  run: Pick<Run, 'trace' | 'invariants'>,
  wording: ProblemWords,
  shownCounts: ShownCounts,
): RunFinding[] {
  // A stopped run is already reported as a problem. Its unexercised invariants say nothing about the scenario.
  const isStopped = run.trace.some(({ kind }) => kind === 'run-stopped');
  return run.invariants.flatMap((invariant): RunFinding[] => {
    const { name, verdict, expectsViolation, needed: isRequired } = invariant;
    const finding = (text: string): RunFinding => ({ code: 'invariant', line: null, text: `${name}: ${text}` });
    if (verdict === 'not-exercised')
      return isRequired && !isStopped
        ? [finding(`${wording.verdict[verdict]}. ${notExercisedReason(invariant, wording)}`)]
        : [];
    const isViolated = verdict === 'violated';
    if (isViolated === expectsViolation) return [];
    return verdict === 'holds'
      ? [finding(wording.expectedViolationMissing)]
      : [violationFinding(invariant, run, wording, shownCounts)];
  });
}

export function notExercisedReason({ name, reason }: CheckedInvariant, { atEnd, evidence }: ProblemWords): string {
  if (reason) return evidence[reason.code](reason.args);
  const builtIn = INVARIANTS.find((invariant) => invariant === name);
  return builtIn ? atEnd.notExercised[builtIn] : atEnd.queryNeverRan;
}

function violationFinding(
  { name, evidence, furtherEvidence }: CheckedInvariant,
  { trace }: Pick<Run, 'trace'>,
  wording: ProblemWords,
  shownCounts: ShownCounts,
): RunFinding {
  const shownEvidence = evidence.slice(0, shownCounts.evidence);
  const sentences = shownEvidence.map(
    ({ code, step, args, shownArgs }) => wording.evidence[code](args, shownArgs) + wording.atStep(step),
  );
  const omitted = evidence.length - shownEvidence.length + furtherEvidence;
  const omittedNote = omitted > 0 ? wording.atEnd.furtherEvidence(omitted) : null;
  const stepStart = eventsOf(trace, 'step-began').find(({ step }) => step === evidence[0]?.step);
  const line = stepStart?.line ?? null;
  if (omittedNote !== null) sentences.push(omittedNote);
  const text = `${name}: ${wording.verdict.violated}, ${wording.notExpected}. ${sentences.join(' ')}`;
  return { code: 'invariant', line, text: line === null ? text : wording.line(line, text) };
}
