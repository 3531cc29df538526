import type { CheckedInvariant } from '../../engine/run.ts';
import type { Wording } from '../../messages/wordings.ts';
import { notExercisedReason } from '../../stored/problems/run-findings.ts';

/** Explains why an invariant had nothing to check. Unlike stored output, it uses the reason's `shownArgs`. */
export function explainNotExercised(invariant: CheckedInvariant, wording: Wording): string {
  const { reason } = invariant;
  return reason ? wording.evidence[reason.code](reason.args, reason.shownArgs) : notExercisedReason(invariant, wording);
}
