import { ModuleFailed } from '../../../common/model/program-module.js';
import type { DatabaseServer } from '../../../servers/postgres/database.js';
import type { Move } from '../free-run/move.js';
import { type RunSetup, startRun } from '../free-run/setup.js';
import { encodeReplayToken } from '../replay.js';
import { ScheduleRecorder } from './schedule-recorder.js';

/** If `error` is a bug of a module, adds the schedule that led to it. Returns the same error. */
export async function withFailedSchedule(
  error: unknown,
  setup: RunSetup,
  moves: readonly Move[],
  server: DatabaseServer,
): Promise<unknown> {
  if (!(error instanceof ModuleFailed) || error.kind !== 'defect' || moves.length === 0) return error;
  const recorder = new ScheduleRecorder(await startRun(setup, server));
  try {
    for (const move of moves) await recorder.take(move);
  } catch (repeatedError) {
    if (!(repeatedError instanceof ModuleFailed)) throw repeatedError;
  }
  error.schedule = {
    token: encodeReplayToken(setup.base, { schedule: { steps: recorder.steps(), without: {} }, violated: [] }),
    faults: moves.flatMap(({ actor, action, fault }) => (fault ? `${fault} (${actor}: ${action})` : [])),
  };
  return error;
}
