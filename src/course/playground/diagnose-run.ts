import { escapeControlChars } from '../../common/text/visible.ts';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import { LimitExceeded } from '../../servers/postgres/database.ts';
import { ScenarioFailed, SetupStopped } from '../../simulator/engine/scenario-failed.ts';
import { StepRefused } from '../../simulator/engine/step-runner.ts';
import type { Wording } from '../../simulator/messages/wordings.ts';
import { limitText, problemText, unsupportedSentence } from '../../simulator/report/errors/failures.ts';
import { listVariantNames } from '../../simulator/suite/cases.ts';
import { runAllBranches } from '../../simulator/suite/run-all-branches.ts';
import type { PlaygroundContext } from './context.ts';
import type { RunSpec } from './run-spec.ts';
import { loadSource } from './source.ts';
import { findFailureSpan, inBothLanguages, type TextProblem } from './text-problem.ts';

/** Reruns a valid scenario after `play` failed, to locate the cause in the text. Returns nothing if it runs. */
export async function diagnoseRun(
  { source, variant }: Pick<RunSpec, 'source' | 'variant'>,
  context: Pick<PlaygroundContext, 'lang' | 'engine'>,
): Promise<TextProblem[]> {
  const { scenario, file } = loadSource(source, context.lang);
  const { server } = await context.engine();
  try {
    await runAllBranches(scenario, server, { variant: listVariantNames(scenario).find((name) => name === variant) });
    return [];
  } catch (error) {
    if (!(error instanceof StepRefused || error instanceof ScenarioFailed || error instanceof SetupStopped))
      throw error;
    const message = inBothLanguages((wording) => describeError(error, wording));
    return [{ severity: 'error', message, span: findFailureSpan(normalizeSource(file.text), error) }];
  }
}

function describeError(error: StepRefused | ScenarioFailed | SetupStopped, wording: Wording): string {
  if (error instanceof StepRefused) return unsupportedSentence(error, wording);
  const why =
    error instanceof ScenarioFailed
      ? problemText(error.problem, wording)
      : limitText(error.reason instanceof LimitExceeded ? error.reason : null, wording);
  return escapeControlChars(`${error.subject}: ${why}`);
}
