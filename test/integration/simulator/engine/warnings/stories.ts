import { afterAll, beforeAll } from 'vitest';
import { isEffectWarning } from '../../../../../src/common/model/diagnostic.ts';
import type { Language } from '../../../../../src/common/model/text.ts';
import type { PgliteServer } from '../../../../../src/servers/postgres/pglite/pglite-server.ts';
import { overallVerdict } from '../../../../../src/simulator/engine/run.ts';
import { diagnosticSentence } from '../../../../../src/simulator/report/errors/diagnostics.ts';
import { describeFailureHints, listRunWarnings } from '../../../../../src/simulator/report/findings/run-warnings.ts';
import { loadScenario } from '../../../../../src/simulator/scenario/load.ts';
import { runAllBranches } from '../../../../../src/simulator/suite/run-all-branches.ts';
import { openServer } from '../../../../support/server.ts';

let server: PgliteServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

/** Validates and runs a scenario. Each warning has the form `LINE CODE: TEXT`. */
export async function runStory(text: string, language: Language = 'en', variant?: string) {
  const loaded = loadScenario(text);
  if (loaded.kind !== 'scenario') throw new Error(`${text}\n${JSON.stringify(loaded.diagnostics)}`);
  const runs = await runAllBranches(loaded.scenario, server, { explainsSettings: true, variant });
  const lineAt = (offset: number) => text.slice(0, offset).split('\n').length;
  const fileWarnings = loaded.warnings
    .filter(({ code }) => isEffectWarning(code))
    .map((warning) => `${lineAt(warning.span.start)} ${warning.code}: ${diagnosticSentence(warning, language)}`);
  const stepWarnings = listRunWarnings(runs).map(({ line, code, text }) => `${line} ${code}: ${text[language]}`);
  return {
    runs,
    verdict: overallVerdict(runs),
    fileWarnings,
    warnings: [...fileWarnings, ...stepWarnings],
    unusedSettings: runs.flatMap((run) => describeFailureHints(run, language)),
  };
}

export type Edit = readonly [from: string, to: string];

/** @throws unless the text has each part to replace. */
export function edited(text: string, edits: readonly Edit[]): string {
  return edits.reduce((before, [from, to]) => {
    if (!before.includes(from)) throw new Error(`not found: ${from}`);
    return before.replace(from, () => to);
  }, text);
}
