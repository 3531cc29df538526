import { escapeMultiline } from '../common/text/visible.js';
import { causeText, groupByCause, linkedFindings } from '../output/report/findings/causes.js';
import { traceDocument } from '../output/report/json-trace.js';
import { storedResult } from '../output/stored/result.js';
import { wordings } from '../output/wording/wordings.js';
import type { Run } from '../simulator/engine/run.js';
import { overallVerdict } from '../simulator/engine/run.js';
import type { SuiteCase } from '../simulator/suite/cases.js';
import type { LoadedScenario } from './load.js';

/** The result of `runScenario`. */
export function toScenarioResult(suiteCase: SuiteCase, runs: readonly Run[], variant: string | null, notes: string) {
  const { scenario } = suiteCase;
  const trace = traceDocument({ scenario, runs, options: { target: scenario.id, variant, lang: 'en' } });
  return storedResult(suiteCase, runs, variant, { trace, notes });
}

/** Why the runs did not pass. The cause comes first, because a test runner's summary may show only one line. */
export function failureMessage(loaded: LoadedScenario, runs: readonly Run[], variant: string | null): string {
  const wording = wordings[loaded.lang];
  const causes = groupByCause(linkedFindings(runs, loaded.file.name, wording));
  const reasons = causes.map((cause) => causeText(cause, wording)).join('\n');
  const line = causes[0]?.finding.line ?? null;
  const place = line === null ? loaded.file.name : `${loaded.file.name}:${line}`;
  const name = variant === null ? place : `${place} (${variant})`;
  return escapeMultiline(`${reasons}\n\n${name}: ${wording.run[overallVerdict(runs)]}`);
}
