import { overallVerdict, type Run } from '../../engine/run.ts';
import type { Wording } from '../../messages/wordings.ts';

/**
 * Returns the final verdict for a scenario without external handlers. If an invariant was violated, even as expected,
 * the text must not imply success.
 */
export function runVerdictText(runs: readonly Run[], wording: Wording): string {
  const verdict = overallVerdict(runs);
  const hasViolation = runs.some(({ invariants }) =>
    invariants.some((invariant) => invariant.applies && invariant.verdict === 'violated'),
  );
  return verdict === 'as-expected' && hasViolation ? wording.expectedFailure : wording.run[verdict];
}
