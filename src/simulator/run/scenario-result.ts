import { escapeMultiline } from '../../common/text/visible.ts';
import type { Run } from '../engine/run.ts';
import { overallVerdict } from '../engine/run.ts';
import type { LoadedScenario } from '../load/load.ts';
import { wordings } from '../messages/wordings.ts';
import { causeText, groupByCause, linkedFindings } from '../report/findings/causes.ts';
import { storedTraceDocument } from '../report/json-trace.ts';
import { storedResult } from '../stored/result.ts';
import type { SuiteCase } from '../suite/cases.ts';

/** The result of `runScenario`. */
export function toScenarioResult(suiteCase: SuiteCase, runs: readonly Run[], variant: string | null, notes: string) {
  const { scenario } = suiteCase;
  const trace = storedTraceDocument({ scenario, runs, options: { target: scenario.id, variant, lang: 'en' } });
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
