import { assertDefined } from '../../common/base/assert.ts';
import { findDeclared } from '../../common/model/instance-name.ts';
import { isJsonObject, jsonText, parseJson } from '../../common/model/json.ts';
import { type Point, pointKey } from '../../explore/stepping/edit.ts';
import { type EditedRun, uneditedRun } from '../../explore/stepping/edited-run.ts';
import { findConcurrencyLesson } from '../../simulator/catalog/course.ts';
import { currentCourse } from '../../simulator/catalog/current-course.ts';
import { withScope } from '../../simulator/diagnosis/scope.ts';
import type { PageChallenge, PageMove, PageOperation } from '../../simulator/json-trace/page-challenge.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import type { Picture } from '../../simulator/picture/picture.ts';
import type { Report } from '../../simulator/report/report.ts';
import type { ChallengeMove } from '../../simulator/scenario/challenge.ts';
import { describeVocabulary } from '../challenge/fields.ts';
import { type BreakChallenge, findMoveTargets, moveToEdit } from '../challenge/moves.ts';
import { describeFoldedGoal } from '../report/challenge/conditions.ts';
import { indexMoments } from './choices.ts';
import { buildStartBoard } from './schedule.ts';

/**
 * Builds the challenge data for the page, or returns undefined for an ordinary scenario. `picture` shows the report's
 * first run.
 */
export function toPageChallenge(
  { scenario, file }: LoadedScenario,
  { runs: [run] }: Pick<Report, 'runs'>,
  picture: Picture | undefined,
): PageChallenge | undefined {
  const { challenge, teaches, processes } = scenario;
  if (!challenge || !run || !picture) return undefined;
  const programOf = (process: string) => findDeclared(process, processes)?.program || null;
  const parts = challenge.parts.map((part) => ({
    ...withScope(part, scenario),
    start: part.start.trimEnd(),
    solution: part.solution?.trimEnd() ?? null,
    program: part.kind === 'code' ? programOf(part.of) : null,
    ...(part.kind === 'code' ? describeVocabulary(part.of, scenario) : { fields: [], commands: [] }),
  }));
  const { hints, isWithheld } = challenge;
  const { goal, folded } = describeFoldedGoal(scenario, file.target);
  const commonFields = { goal, folded, hints, teaches, parts, ...(isWithheld && { isWithheld }) };
  // A page stores a fix challenge as `mend`.
  if (challenge.kind === 'fix')
    return { ...commonFields, kind: 'mend', concurrencyLesson: findConcurrencyLesson(currentCourse(), file.target) };
  if (challenge.kind === 'schedule') {
    const board = buildStartBoard(scenario, challenge, picture);
    return { ...commonFields, kind: 'schedule', board, solution: challenge.solution };
  }
  const start = uneditedRun({ source: file.text, scenario, branch: run.branch.name, variant: null, processes: 1 }, run);
  const solution = challenge.solution.map(toPageMove);
  return { ...commonFields, kind: 'break', operations: listFaultableOperations(start, challenge, picture), solution };
}

export function toPageMove(move: ChallengeMove): PageMove {
  return { at: toOperationPosition(moveToEdit(move).at), fault: move.fault };
}

/** Returns the operations that can take a fault or already have one. */
export function listFaultableOperations(
  edited: EditedRun,
  challenge: BreakChallenge,
  picture: Picture,
): PageOperation[] {
  const faultsByPoint = new Map(findMoveTargets(edited, challenge).map(({ at, faults }) => [pointKey(at), faults]));
  const moments = indexMoments(picture);
  const recordByUnit = new Map<string, string | null>();
  return edited.points.flatMap(({ at, operation }) => {
    const moment = moments.ofOperation(operation);
    if (at === 'end' || !operation || moment === null) return [];
    const { message } = assertDefined(picture.moments[moment - 1], 'moment');
    const unit = `${at.step} ${operation.actor} ${operation.unit}`;
    if (operation.name === 'fetch') recordByUnit.set(unit, formatValues(message?.record?.value));
    const faults = faultsByPoint.get(pointKey(at)) ?? [];
    const fault = operation.fault?.kind ?? null;
    if (faults.length === 0 && !fault) return [];
    const isToDatabase = message?.to.startsWith('db:');
    const sql = isToDatabase && message?.request ? message.request : null;
    return { at: toOperationPosition(at), moment, unit, record: recordByUnit.get(unit) ?? null, sql, fault, faults };
  });
}

function toOperationPosition({ step, actor, operation, nth }: Point): PageOperation['at'] {
  return { step, actor: assertDefined(actor, 'actor'), operation: assertDefined(operation, 'operation'), nth };
}

function formatValues(value: string | null | undefined): string | null {
  if (!value) return null;
  const fields = parseJson(value);
  if (!isJsonObject(fields)) return value;
  return Object.values(fields)
    .map((field) => String(jsonText(field)))
    .join(', ');
}
