import {
  type FailedSchedule,
  isReplayable,
  listUncaughtErrors,
  type UncaughtError,
} from '../../common/model/program-module.ts';
import { type DatabaseServer, LimitExceeded } from '../../servers/postgres/database.ts';
import { InvalidSqlFound } from '../../simulator/engine/expectations/invalid-sql.ts';
import { SetupStopped } from '../../simulator/engine/scenario-failed.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { Move } from '../free-run/move.ts';
import { prepareSetup, type RunSetup, startRun } from '../free-run/setup.ts';
import type { CrashPath } from '../free-run/work-log.ts';
import { encodeReplayToken } from '../replay.ts';
import { ScheduleRecorder } from './schedule-recorder.ts';
import { scheduleToYaml } from './schedule-yaml.ts';

/** If `error` is a failure of a module or invalid SQL, adds the schedule that led to it. Returns the same error. */
export async function withFailedSchedule(
  error: unknown,
  setup: RunSetup,
  moves: readonly Move[],
  server: DatabaseServer,
): Promise<unknown> {
  const hasModule = setup.scenario.processes.some(({ module }) => module);
  if (!hasModule && error instanceof InvalidSqlFound)
    error.source ??= scheduleToYaml(setup.base, { steps: await recordFailingSteps(setup, moves, server), without: {} });
  if (!hasModule || !isReplayable(error) || error.schedule) return error;
  error.schedule = await recordSchedule(setup, moves, server);
  return error;
}

export interface UncaughtExample {
  readonly error: UncaughtError;
  /** Null if the error occurred outside the search, as in the scenario's own steps, or if a limit prevents a rerun. */
  readonly schedule: FailedSchedule | null;
}

/** Every uncaught error that has crashed one of the scenario's modules. */
export async function listUncaughtExamples(
  { base, crashPaths }: { readonly base: BaseScenario; readonly crashPaths: ReadonlyMap<string, CrashPath> },
  server: DatabaseServer,
): Promise<UncaughtExample[]> {
  const examples: UncaughtExample[] = [];
  for (const first of listUncaughtErrors(base.scenario.processes)) {
    const { error = first, moves } = crashPaths.get(first.id) ?? {};
    try {
      examples.push({ error, schedule: moves ? await recordSchedule(prepareSetup(base), moves, server) : null });
    } catch (limit) {
      if (!(limit instanceof LimitExceeded || limit instanceof SetupStopped)) throw limit;
      examples.push({ error, schedule: null });
    }
  }
  return examples;
}

async function recordFailingSteps(setup: RunSetup, moves: readonly Move[], server: DatabaseServer) {
  let recorder: ScheduleRecorder | undefined;
  try {
    recorder = new ScheduleRecorder(await startRun(setup, server));
    for (const move of moves) await recorder.take(move);
  } catch (repeatedError) {
    if (!isReplayable(repeatedError)) throw repeatedError;
  }
  return recorder?.steps() ?? [];
}

async function recordSchedule(setup: RunSetup, moves: readonly Move[], server: DatabaseServer) {
  const steps = await recordFailingSteps(setup, moves, server);
  return {
    token: encodeReplayToken(setup.base, { schedule: { steps, without: {} }, violated: [] }),
    faults: moves.flatMap(({ actor, action, fault }) => (fault ? `${fault} (${actor}: ${action})` : [])),
  };
}
