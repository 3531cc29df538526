import { overallVerdict, type Run } from '../../../simulator/engine/run.js';
import type { Wording } from '../../wording/wordings.js';

/** The last word on the runs of a scenario without own programs. Beside a violation, it must not sound like "all is well". */
export function runVerdictText(runs: readonly Run[], wording: Wording): string {
  const verdict = overallVerdict(runs);
  const isBroken = runs.some(({ invariants }) =>
    invariants.some((each) => each.applies && each.verdict === 'violated'),
  );
  return verdict === 'as-announced' && isBroken ? wording.brokenOnPurpose : wording.run[verdict];
}
