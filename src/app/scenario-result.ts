import { limits } from '../base/limits.js';
import type { Run } from '../engine/run.js';
import { causeText, groupByCause, linkedFindings } from '../report/findings/causes.js';
import { runFindings } from '../report/findings/run-findings.js';
import { traceDocument } from '../report/stored/json-trace.js';
import { renderSnapshot } from '../report/stored/snapshot.js';
import { storedWords } from '../report/stored-words/en.js';
import type { SuiteCase } from '../suite/cases.js';
import { overallVerdict } from '../suite/play.js';
import { visibleLines } from '../text/visible.js';
import { wordings } from '../wording/wordings.js';
import type { LoadedScenario } from './load.js';

/**
 * Builds the result of `runScenario`. Users snapshot its enumerable properties, so never add one. That is why `trace`
 * and `notes` are hidden.
 */
export function toScenarioResult(suiteCase: SuiteCase, runs: readonly Run[], variant: string | null, notes: string) {
  const { scenario } = suiteCase;
  const result = {
    id: scenario.id,
    variant,
    verdict: overallVerdict(runs),
    problems: runFindings(runs, storedWords, limits.stored).map(({ text }) => text),
    text: renderSnapshot(suiteCase, runs),
    trace: traceDocument({ scenario, runs, options: { target: scenario.id, variant, lang: 'en' } }),
    notes,
  };
  for (const hidden of ['trace', 'notes'] satisfies (keyof typeof result)[]) {
    Object.defineProperty(result, hidden, { enumerable: false });
  }
  return result;
}

/** Why the runs did not pass. The cause comes first, because a test runner's summary may show only one line. */
export function failureMessage(loaded: LoadedScenario, runs: readonly Run[], variant: string | null): string {
  const wording = wordings[loaded.lang];
  const causes = groupByCause(linkedFindings(runs, loaded.file.name, wording));
  const reasons = causes.map((cause) => causeText(cause, wording)).join('\n');
  const line = causes[0]?.finding.line ?? null;
  const place = line === null ? loaded.file.name : `${loaded.file.name}:${line}`;
  const name = variant === null ? place : `${place} (${variant})`;
  return visibleLines(`${reasons}\n\n${name}: ${wording.run[overallVerdict(runs)]}`);
}
