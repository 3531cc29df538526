import { limits } from '../base/limits.js';
import type { Run } from '../engine/run.js';
import { traceDocument } from '../report/json.js';
import { runFindings } from '../report/run-findings.js';
import { renderSnapshot } from '../report/snapshot.js';
import { storedWords } from '../report/stored-words/en.js';
import type { SuiteCase } from '../suite/cases.js';
import { wholeVerdict } from '../suite/play.js';

/**
 * What `runScenario` resolves with. Users keep it in snapshots of their test runner, which show the enumerable properties:
 * `trace` and `notes` are none, and no other may be added.
 */
export function toScenarioResult(suiteCase: SuiteCase, runs: readonly Run[], variant: string | null, notes: string) {
  const { scenario } = suiteCase;
  const result = {
    id: scenario.id,
    variant,
    verdict: wholeVerdict(runs),
    problems: runFindings(runs, storedWords, limits.stored).map(({ text }) => text),
    text: renderSnapshot(suiteCase, runs),
    trace: traceDocument({ scenario, runs, options: { target: scenario.id, variant, lang: 'en' } }),
    notes,
  };
  for (const aside of ['trace', 'notes'] satisfies (keyof typeof result)[]) {
    Object.defineProperty(result, aside, { enumerable: false });
  }
  return result;
}
