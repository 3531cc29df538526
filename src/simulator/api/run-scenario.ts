import { platform } from '#platform';
import {
  type Check,
  checkOptions,
  checkPostgres,
  checkSignal,
  type OptionChecks,
  stringCheck,
} from '../../common/api/arguments.js';
import { enableYielding } from '../../common/base/event-loop.js';
import { ModuleStopped, UsageError } from '../../common/model/errors.js';
import { escapeMultiline } from '../../common/text/visible.js';
import { checkEntries, checkPrograms, withPrograms } from '../../javascript/api/with-programs.js';
import { checkLimits } from '../../servers/postgres/limit-options.js';
import { toModuleFailure } from '../engine/participants/uncaught-failure.js';
import { type LoadedScenario, loadFile } from '../load/load.js';
import { checkVariant } from '../load/variants.js';
import { simulatorMessages } from '../messages/simulator-messages.js';
import { describeCrashWarning, listCrashWarnings } from '../report/findings/crash-warnings.js';
import { evidenceNotes } from '../report/findings/evidence-notes.js';
import { renderStoredNotes, runLoadedScenario } from '../run/run-branches.js';
import { failureMessage, toScenarioResult } from '../run/scenario-result.js';
import { createCase, findVariantCase } from '../suite/cases.js';
import { withServer } from './scenario-server.js';
import type { ScenarioOptions, ScenarioResult, ScenarioSource } from './scenario-types.js';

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
  const { applyReplayToken } = await import('../../explore/replay.js');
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
