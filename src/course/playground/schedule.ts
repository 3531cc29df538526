import { assertDefined } from '../../common/base/assert.ts';
import type { Picture } from '../../simulator/picture/picture.ts';
import { buildBoard, type ScheduleBoard } from '../../simulator/picture/schedule-board.ts';
import { operationOf } from '../../simulator/programs/inline/code.ts';
import { listProcessInstructions } from '../../simulator/programs/inline/programs.ts';
import type { ScheduleChallenge } from '../../simulator/scenario/challenge.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { gradeSchedule, type ScheduleGrade } from '../challenge/schedule.ts';
import type { PlaygroundContext } from './context.ts';
import { withExplainedErrors } from './execute-spec.ts';
import type { Source } from './run-spec.ts';
import { loadSource } from './source.ts';

/** @throws UsageError or SetupAborted */
export async function playSchedule(
  { source, schedule }: { readonly source: Source; readonly schedule: readonly string[] },
  context: PlaygroundContext,
): Promise<ScheduleGrade> {
  const loaded = loadSource(source, context.lang);
  const declared = loaded.scenario.challenge;
  const challenge = assertDefined(declared?.kind === 'schedule' ? declared : null, 'schedule challenge');
  const { server } = await context.engine();
  return withExplainedErrors(gradeSchedule(loaded, challenge, schedule, server), loaded);
}

/** The board that a page shows before PostgreSQL starts. `picture` shows the first branch as written. */
export function buildStartBoard(
  { processes, branches }: Scenario,
  { interleaved }: ScheduleChallenge,
  picture: Picture,
): ScheduleBoard {
  const positions = interleaved.map((name) => {
    const spec = assertDefined(
      processes.find((process) => process.name === name),
      'process',
    );
    const line = listProcessInstructions(spec).find(operationOf)?.line ?? null;
    return { name, code: assertDefined(spec.programOptions.code, 'code').trimEnd(), line, waitsFor: [] };
  });
  const setup = assertDefined(branches[0], 'branch').steps.length - interleaved.length;
  return buildBoard(picture, positions, { setup, lastTurn: setup, tables: setup });
}
