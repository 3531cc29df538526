import type { PostgresEngine } from '../../servers/engine.ts';
import type { LoadedScenario } from '../load/load.ts';
import type { Report } from '../report/report.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { declaredCases } from '../suite/cases.ts';
import { type BranchResults, runAsWritten, runSupportedBranches } from './run-branches.ts';

/** The scenario as written (null), and each other variant that its `violates` names. */
export function declaredVariants(scenario: Scenario): (string | null)[] {
  return declaredCases(scenario).map(({ variant }) => variant);
}

/**
 * Runs each variant once. Null selects the scenario as written.
 * @throws UsageError or SetupAborted
 */
export async function runVariants(
  loaded: LoadedScenario,
  { server, description }: PostgresEngine,
  variants: readonly (string | null)[],
): Promise<(Report & BranchResults)[]> {
  const { scenario, file, lang } = loaded;
  const reports: (Report & BranchResults)[] = [];
  for (const variant of new Set(variants)) {
    const executed = await runSupportedBranches(loaded, server, { variant: variant ?? undefined, withPicture: true });
    const writtenRuns = await runAsWritten(loaded, server, variant);
    reports.push({
      scenario,
      ...executed,
      writtenRuns,
      options: { target: file.target, variant, lang, server: description },
    });
  }
  return reports;
}
