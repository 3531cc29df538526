import { ModuleStopped, SetupAborted, UsageError } from '../../common/model/errors.ts';
import type { FileLine } from '../../common/model/file-line.ts';
import { ModuleFailed } from '../../common/model/program-module.ts';
import type { Language } from '../../common/model/text.ts';
import { serverErrorText } from '../../servers/messages/server-messages.ts';
import { EngineBroken, LimitExceeded } from '../../servers/postgres/database.ts';
import { ServerUnavailable } from '../../servers/postgres/server/unavailable.ts';
import { ScenarioFailed, SetupStopped } from '../engine/scenario-failed.ts';
import { StepRefused } from '../engine/step-runner.ts';
import { wordings } from '../messages/wordings.ts';
import {
  abortText,
  engineCrashText,
  limitText,
  scenarioFailedText,
  setupStoppedText,
  unsupportedText,
} from '../report/errors/failures.ts';
import { BranchesRefused } from '../suite/run-all-branches.ts';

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

/** The line that ends a partly printed report after an error from {@link explainError}; null if there is none. */
export function abortReasonText(error: unknown, file: string, lang: Language): string | null {
  const cause = error instanceof UsageError ? error.cause : null;
  if (!(cause instanceof StepRefused || cause instanceof ScenarioFailed)) return null;
  return abortText(cause, file, wordings[lang]);
}
