import { platform } from '#platform';
import {
  type Check,
  checkOptions,
  checkPostgres,
  checkSignal,
  type OptionChecks,
  stringCheck,
} from '../../common/api/arguments.ts';
import { enableYielding } from '../../common/base/event-loop.ts';
import { ModuleStopped, UsageError } from '../../common/model/errors.ts';
import { escapeMultiline } from '../../common/text/visible.ts';
import { checkLimits } from '../../servers/postgres/limit-options.ts';
import { toModuleFailure } from '../../simulator/engine/participants/uncaught-failure.ts';
import { type LoadedScenario, loadFile } from '../../simulator/load/load.ts';
import { checkVariant } from '../../simulator/load/variants.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { describeCrashWarning, listCrashWarnings } from '../../simulator/report/findings/crash-warnings.ts';
import { evidenceNotes } from '../../simulator/report/findings/evidence-notes.ts';
import { renderStoredNotes, runLoadedScenario } from '../../simulator/run/run-branches.ts';
import { failureMessage, toScenarioResult } from '../../simulator/run/scenario-result.ts';
import { createCase, findVariantCase } from '../../simulator/suite/cases.ts';
import { checkEntries, checkPrograms, withPrograms } from '../with-programs.ts';
import { withServer } from './scenario-server.ts';
import type { ScenarioOptions, ScenarioResult, ScenarioSource } from './scenario-types.ts';

export interface CompletedRun {
  readonly result: ScenarioResult;
  explainFailure(): string;
}

const checkLimit: Check = (value, name) => checkLimits({ [name]: value });

export const scenarioChecks: OptionChecks<ScenarioOptions> = {
  variant: stringCheck('the name of a variant'),
  statementTimeout: checkLimit,
  scenarioTimeout: checkLimit,
  memoryLimit: checkLimit,
  maxRows: checkLimit,
  postgres: checkPostgres,
  signal: checkSignal,
  programs: checkPrograms,
  entries: checkEntries,
  replay: stringCheck('a replay token'),
};

export async function checkAndRun(
  source: ScenarioSource,
  variantOrOptions: ScenarioOptions | string,
): Promise<CompletedRun> {
  const options = typeof variantOrOptions === 'string' ? { variant: variantOrOptions } : variantOrOptions;
  checkOptions(options, scenarioChecks);
  // Steps without SQL never yield to the event loop on their own, so an abort would go unnoticed.
  if (options.signal) enableYielding(platform.host);
  const { replay } = options;
  return withPrograms(source, options, false, async (loaded) =>
    run(replay === undefined ? loaded : await applyReplay(loaded, replay), options),
  );
}

async function applyReplay({ file, scenario }: LoadedScenario, token: string): Promise<LoadedScenario> {
  const { applyReplayToken } = await import('../../explore/replay.ts');
  const applied = applyReplayToken(file.text, scenario, token);
  if ('problem' in applied) throw new UsageError(simulatorMessages().replay[applied.problem](scenario.id));
  return { ...loadFile({ ...file, text: applied.text }, 'en'), file };
}

async function run(loaded: LoadedScenario, options: ScenarioOptions): Promise<CompletedRun> {
  const { variant } = options;
  const { scenario, storedWarnings = '' } = loaded;
  checkVariant(scenario, variant);
  const variantCase = variant === undefined ? null : findVariantCase(scenario, variant);
  const suiteCase = variantCase ?? createCase(scenario, null);
  const runs = await withServer(options, (server, signal) =>
    runLoadedScenario(loaded, server, {
      variant: suiteCase.variant ?? undefined,
      onEvent: ({ kind }) => {
        if (kind === 'step-began' && signal.aborted) throw signal.reason;
      },
    }),
  );
  const uncaught = runs.flatMap(({ uncaughtErrors = [] }) => uncaughtErrors);
  if (uncaught.length > 0)
    throw new ModuleStopped(failureMessage(loaded, runs, variant ?? null), toModuleFailure(uncaught));
  const crashes = listCrashWarnings(scenario.processes).map((crash) => `${describeCrashWarning(crash, 'en')}\n`);
  const notes =
    storedWarnings + renderStoredNotes(loaded, runs) + evidenceNotes(runs, loaded.file.name) + crashes.join('');
  return {
    result: toScenarioResult(suiteCase, runs, variant ?? null, escapeMultiline(notes)),
    explainFailure: () => failureMessage(loaded, runs, variant ?? null),
  };
}
