import { serverErrorText } from '../../cli/messages/cli-messages.js';
import { ModuleStopped, SetupAborted, UsageError } from '../../common/model/errors.js';
import type { FileLine } from '../../common/model/file-line.js';
import { isReplayable, ModuleFailed } from '../../common/model/program-module.js';
import type { Language } from '../../common/model/text.js';
import { describeEarlierFaults } from '../../explore/report/uncaught.js';
import type { ManualRunFailure } from '../../explore/stepping/manual-run.js';
import { EngineBroken, LimitExceeded } from '../../servers/postgres/database.js';
import { ServerUnavailable } from '../../servers/postgres/server/unavailable.js';
import { ScenarioFailed, SetupStopped } from '../engine/scenario-failed.js';
import { StepRefused } from '../engine/step-runner.js';
import { wordings } from '../messages/wordings.js';
import { diagnosticSentence } from '../report/errors/diagnostics.js';
import {
  abortText,
  engineCrashText,
  limitText,
  scenarioFailedText,
  setupStoppedText,
  unsupportedSentence,
  unsupportedText,
} from '../report/errors/failures.js';
import { BranchesRefused } from '../suite/run-all-branches.js';

/** Converts an error of a run to a {@link UsageError} or {@link SetupAborted}. Returns any other error unchanged. */
export function explainError(error: unknown, file: string, lang: Language, included?: FileLine): unknown {
  const wording = wordings[lang];
  if (error instanceof StepRefused) {
    const failures = error instanceof BranchesRefused ? error.failures : [error];
    return new UsageError(failures.map((failure) => unsupportedText(failure, file, wording)).join('\n'), {
      cause: error,
    });
  }
  if (error instanceof ScenarioFailed)
    return new UsageError(scenarioFailedText(error, file, wording, included), { cause: error });
  if (error instanceof ModuleFailed) return new ModuleStopped(error.text[lang], error);
  if (error instanceof SetupStopped) return new SetupAborted(setupStoppedText(error, file, wording));
  if (error instanceof EngineBroken && error.statement !== null)
    return new SetupAborted(`${file}: ${engineCrashText(error.statement, wording)}`);
  // No database exists yet, so there is no scenario line to point at.
  if (error instanceof LimitExceeded) return new SetupAborted(limitText(error, wording));
  // The server became unavailable before the first step.
  if (error instanceof ServerUnavailable) return new SetupAborted(serverErrorText(error));
  return error;
}

/** Explains a failure of a module outside a search. Returns any other error unchanged. */
export function explainModuleFailure(error: unknown, lang: Language): unknown {
  return error instanceof ModuleFailed ? new ModuleStopped(error.text[lang], error) : error;
}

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
  const replay = `${wordings[lang].exploration.replay} ${toReplay(token)}`;
  const message = [explained.message, ...describeEarlierFaults(faults, lang), replay].join('\n');
  return error instanceof ModuleFailed ? new ModuleStopped(message, error) : new UsageError(message, { cause: error });
}

/** The line that ends a partly printed report after an error from {@link explainError}; null if there is none. */
export function abortReasonText(error: unknown, file: string, lang: Language): string | null {
  const cause = error instanceof UsageError ? error.cause : null;
  if (!(cause instanceof StepRefused || cause instanceof ScenarioFailed)) return null;
  return abortText(cause, file, wordings[lang]);
}

/** Explains why a step that the user typed or changed cannot run. */
export function explainStepFailure({ problems, refused }: ManualRunFailure, lang: Language): string {
  const reasons = problems.map((problem) => diagnosticSentence(problem, lang));
  return [...reasons, ...(refused ? [unsupportedSentence(refused, wordings[lang])] : [])].join('\n');
}
