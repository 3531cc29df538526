import type { Run } from '../engine/run.ts';
import { storedLimits } from './limits.ts';
import { runFindings } from './problems/run-findings.ts';
import type { ExecutedScenario } from './snapshot/pieces.ts';
import { renderSnapshot } from './snapshot/snapshot.ts';
import { storedVerdict } from './verdict.ts';
import { storedWords } from './words/en.ts';

/** The result of `runScenario`. Users snapshot its enumerable properties, so every other one goes into `hidden`. */
export function storedResult<Hidden extends object>(
  executed: ExecutedScenario,
  runs: readonly Run[],
  variant: string | null,
  hidden: Hidden,
) {
  const result = {
    id: executed.scenario.id,
    variant,
    verdict: storedVerdict(runs),
    problems: runFindings(runs, storedWords, storedLimits).map(({ text }) => text),
    text: renderSnapshot(executed, runs),
    ...hidden,
  };
  for (const key of Object.keys(hidden)) Object.defineProperty(result, key, { enumerable: false });
  return result;
}
