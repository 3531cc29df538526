import { checkVariant } from '../../simulator/load/variants.ts';
import { renderText } from '../../simulator/report/run-report/render.ts';
import { runAsWritten, runLoadedScenario } from '../../simulator/run/run-branches.ts';
import type { PlaygroundContext } from './context.ts';
import type { RunSpec } from './run-spec.ts';
import { loadSource } from './source.ts';

interface ReportRequest extends Pick<RunSpec, 'source' | 'variant'> {
  /** Like `--branch all`. */
  readonly allBranches?: boolean;
}

/** What `inbox-sim run` writes to a file or a pipe. @throws UsageError or SetupAborted */
export async function report(
  { source, variant, allBranches }: ReportRequest,
  context: PlaygroundContext,
): Promise<string> {
  const loaded = loadSource(source, context.lang);
  const { scenario, file, lang } = loaded;
  checkVariant(scenario, variant ?? undefined);
  const { server, description } = await context.engine();
  const runs = await runLoadedScenario(loaded, server, {
    variant: variant ?? undefined,
    forReport: true,
    explainsSettings: true,
  });
  return renderText(
    {
      scenario,
      runs,
      writtenRuns: await runAsWritten(loaded, server, variant),
      options: { target: file.target, variant, lang, server: description },
    },
    {
      columns: 80,
      color: 0,
      tables: 'changed',
      branch: allBranches ? 'all' : undefined,
      offersTerms: file.target === scenario.id,
    },
  );
}
