// Evaluates a schedule challenge. Each turn runs one line of one process, and the goal is to violate an invariant.

import { assertDefined } from '../../common/base/assert.ts';
import { NEXT_LINE } from '../../common/model/names.ts';
import type { LocalText } from '../../common/model/text.ts';
import { originalSchedule, runManually, toEditable, withoutNarration } from '../../explore/stepping/manual-run.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { World } from '../../simulator/engine/world/world.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import type { Picture } from '../../simulator/picture/picture.ts';
import {
  buildBoard,
  canRun,
  type ProcessPosition,
  type ScheduleBoard,
} from '../../simulator/picture/schedule-board.ts';
import { buildPicture } from '../../simulator/report/picture/picture.ts';
import type { ScheduleChallenge } from '../../simulator/scenario/challenge.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';
import { eventsOf, groupBySteps, operationsSentByStep } from '../../simulator/trace/steps.ts';
import { scheduleWordings } from '../messages/schedule-wordings.ts';
import { violatesGoal } from './moves.ts';
import { challengeTexts, joinSentences } from './texts.ts';
import { explainStop, findErrorStop, findRunStop } from './undecided.ts';

export interface ScheduleAttempt {
  /** `open` if the goal is not reached yet, and some process can still run. */
  readonly kind: 'won' | 'lost' | 'open';
  readonly schedule: readonly string[];
  readonly board: ScheduleBoard;
  readonly picture: Picture;
}

export type ScheduleGrade =
  | ScheduleAttempt
  /** The turn at `index` is impossible. */
  | { readonly kind: 'mistake'; readonly index: number; readonly why: LocalText }
  | { readonly kind: 'undecided'; readonly why: LocalText };

const maxTurns = 500;
const until = { operation: NEXT_LINE, occurrence: 1 };

/** The author's last steps only bring each process to its first line. One step follows for each turn. */
export function planTurns(
  { scenario, file }: LoadedScenario,
  { interleaved }: ScheduleChallenge,
  schedule: readonly string[],
): { readonly base: BaseScenario; readonly steps: ScheduledStep[] } {
  const branch = assertDefined(scenario.branches[0], 'branch');
  const original = originalSchedule(branch);
  const steps = [
    ...withoutNarration(original.slice(0, -interleaved.length), branch),
    ...original.slice(-interleaved.length).map((step) => ({ ...toEditable(step, branch), until })),
    ...schedule.map((run) => ({ run, until })),
  ];
  return { base: { source: file.text, scenario, branch: branch.name, variant: null, processes: 1 }, steps };
}

/** Runs a schedule from the start. Accepts only turns that the game would offer. */
export async function gradeSchedule(
  loaded: LoadedScenario,
  challenge: ScheduleChallenge,
  schedule: readonly string[],
  server: DatabaseServer,
): Promise<ScheduleGrade> {
  if (schedule.length > maxTurns) return toMistake(maxTurns, (words) => words.tooLong(maxTurns));
  const { base, steps } = planTurns(loaded, challenge, schedule);
  let positions: ProcessPosition[] = [];
  let isAlreadyViolated = false;
  const afterLastTurn = (world: World) => {
    positions = challenge.interleaved.map((name) => locateProcess(name, world));
    isAlreadyViolated = isViolatedForGood(challenge.invariant, world);
  };
  const withPicture = true;
  const executed = await runManually(base, steps, server, afterLastTurn, withPicture);
  if ('problems' in executed) {
    const errorStop = findErrorStop(executed.refused, loaded.scenario);
    const details = errorStop ? [explainStop(errorStop).why] : [];
    return { kind: 'undecided', why: joinSentences(challengeTexts.orderRefused, ...details) };
  }
  const { scenario, run } = executed;
  const stop = findRunStop(run, loaded.scenario);
  if (stop) return { kind: 'undecided', why: explainStop(stop).why };
  const setup = steps.length - schedule.length;
  const turns = groupBySteps(run.trace).slice(setup, steps.length);
  // A blocked process sends nothing, and a finished one at most fetches its next record.
  const index = turns.findIndex((turn) => !operationsSentByStep(turn)[0]?.codeLine);
  if (index >= 0) {
    const before = await gradeSchedule(loaded, challenge, schedule.slice(0, index), server);
    if ('why' in before) return before;
    const process = assertDefined(
      before.board.processes.find(({ name }) => name === schedule[index]),
      'process',
    );
    return toMistake(index, (words) => words.atTurn(index + 1, words.cannotRun(process)));
  }
  const isOver = !positions.some(canRun);
  const report = { scenario, runs: [run], options: { target: loaded.file.target, variant: null, lang: loaded.lang } };
  const picture = buildPicture(report, run, assertDefined(run.sessions, 'session history'));
  const board = buildBoard(picture, positions, {
    setup,
    lastTurn: steps.length,
    tables: isOver ? Infinity : steps.length,
  });
  if (isAlreadyViolated) return { kind: 'won', schedule, board, picture };
  // The final verdict does not count yet: it describes unfinished work, or lines that the drain ran for the student.
  if (!isOver) return { kind: 'open', schedule, board, picture };
  return { kind: violatesGoal(run, challenge) ? 'won' : 'lost', schedule, board, picture };
}

function toMistake(index: number, describe: (words: typeof scheduleWordings.en) => string): ScheduleGrade {
  return { kind: 'mistake', index, why: { en: describe(scheduleWordings.en), ru: describe(scheduleWordings.ru) } };
}

function isViolatedForGood(invariant: string, { recorder: { monitor } }: World): boolean {
  if (monitor.checkTimeOf(invariant) !== 'always') return false;
  return monitor.verdicts().some(({ name, verdict }) => name === invariant && verdict === 'violated');
}

function locateProcess(name: string, { processes, recorder }: World): ProcessPosition {
  const { spec, codeLine, waiting } = assertDefined(processes.get(name), 'process');
  const lastOperation = eventsOf(recorder.events, 'operation').findLast(({ actor }) => actor === name);
  const waitsFor = (waiting && lastOperation?.blockedBy) || [];
  return { name, code: assertDefined(spec.programOptions.code, 'code').trimEnd(), line: codeLine, waitsFor };
}
