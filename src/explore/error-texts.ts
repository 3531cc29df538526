import { ModuleStopped, UsageError } from '../common/model/errors.ts';
import { isReplayable, ModuleFailed } from '../common/model/program-module.ts';
import type { Language } from '../common/model/text.ts';
import { diagnosticSentence } from '../simulator/report/errors/diagnostics.ts';
import { unsupportedSentence } from '../simulator/report/errors/failures.ts';
import { explainError, explainModuleFailure } from '../simulator/run/error-texts.ts';
import { exploreWordings } from './messages/explore-wordings.ts';
import { describeEarlierFaults } from './report/uncaught.ts';
import type { ManualRunFailure } from './stepping/manual-run.ts';

/** Explains an error that has stopped the search of a module, with the way to repeat it. Returns any other unchanged. */
export function explainStoppedSearch(
  error: unknown,
  file: string,
  lang: Language,
  toReplay: (token: string) => string,
): unknown {
  if (!isReplayable(error) || !error.schedule) return explainModuleFailure(error, lang);
  const { faults, token } = error.schedule;
  const explained = explainError(error, file, lang) as Error;
  const replay = `${exploreWordings[lang].exploration.replay} ${toReplay(token)}`;
  const message = [explained.message, ...describeEarlierFaults(faults, lang), replay].join('\n');
  return error instanceof ModuleFailed ? new ModuleStopped(message, error) : new UsageError(message, { cause: error });
}

/** Explains why a step that the user typed or changed cannot run. */
export function explainStepFailure({ problems, refused }: ManualRunFailure, lang: Language): string {
  const reasons = problems.map((problem) => diagnosticSentence(problem, lang));
  return [...reasons, ...(refused ? [unsupportedSentence(refused, exploreWordings[lang])] : [])].join('\n');
}
