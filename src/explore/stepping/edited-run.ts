// Applies edits one at a time. Each edit's point is located in the run produced by the earlier edits.

import { assertDefined } from '../../common/base/assert.ts';
import { type Fault, isDelay } from '../../common/model/fault.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { isActorStep } from '../../simulator/engine/steps/actor-steps.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import { type BranchSpec, withBranchCode } from '../../simulator/scenario/scenario.ts';
import type { OperationDone } from '../../simulator/trace/event.ts';
import { selectedBranch } from '../free-run/setup.ts';
import { createChosenFault } from './chosen-fault.ts';
import { type Edit, type FaultEdit, pointKey, type StepEdit } from './edit.ts';
import {
  insertBefore,
  type ManualRunFailure,
  originalSchedule,
  possibleFaults,
  runManually,
  splitFaults,
  toEditable,
  withFault,
  withoutNarration,
} from './manual-run.ts';
import { type EditedStep, findEditPoints, type RunPoint, type ScheduledRun } from './points.ts';
import { toSite } from './stops.ts';

export interface AppliedEdit {
  readonly edit: Edit;
  /** The operation at the edit's point, before the edit. */
  readonly operation: OperationDone | null;
  /** The injected fault. Object identity is used to find it again after its step is split. */
  readonly fault: Fault | null;
  /**
   * Why the edit was skipped; null if it was applied. `follows-left-out` means that an earlier skipped edit may have
   * moved its point.
   */
  readonly skipReason: 'no-point' | 'impossible' | 'follows-left-out' | ManualRunFailure | null;
}

export interface EditedRun extends ScheduledRun {
  readonly base: BaseScenario;
  readonly points: readonly RunPoint[];
  readonly edits: readonly AppliedEdit[];
}

/** Creates the starting point for edits. `run` is the unmodified branch, run with `withPicture`. */
export function uneditedRun(base: BaseScenario, run: Run): EditedRun {
  const steps = originalSchedule(run.branch).map((step, index): EditedStep => {
    // `concludes` applies to a failed statement only while the step expects an error.
    const { concludes, expect } = assertDefined(run.branch.steps[index], 'step');
    return { ...step, section: index + 1, ...(concludes && expect?.error && { errors: expect.error.value }) };
  });
  const executed = { scenario: base.scenario, steps, run };
  return { ...executed, base, points: findEditPoints(executed), edits: [] };
}

export function isChanged({ edits }: EditedRun): boolean {
  return edits.some(({ skipReason }) => skipReason === null);
}

/** Reruns with one more edit. If the edit cannot be applied, the run is unchanged and the reason is recorded. */
export async function withEdit(before: EditedRun, edit: Edit, server: DatabaseServer): Promise<EditedRun> {
  const { base, points, edits } = before;
  const point = points.find(({ at }) => pointKey(at) === pointKey(edit.at));
  const operation = point?.operation ?? null;
  const step = point && before.run.branch.steps[point.step];
  const kind = edit.kind === 'fault' ? edit.fault : null;
  const setup = withBranchCode(before.scenario, before.run.branch);
  const fault = kind && operation && step ? createChosenFault(kind, operation.name, step, setup) : null;
  const withEditResult = (skipReason: AppliedEdit['skipReason']) => ({
    ...before,
    edits: [...edits, { edit, operation, fault, skipReason }],
  });
  if (!point) return withEditResult('no-point');
  if (edits.some((earlier) => mayShiftPoint(earlier, edit, selectedBranch(base))))
    return withEditResult('follows-left-out');
  const changedSteps =
    edit.kind === 'fault' ? changeFault(before, point, edit, fault) : insertStep(before, point, edit);
  if (!changedSteps) return withEditResult('impossible');
  // Even an early remark may describe the original ending.
  const steps = withoutNarration(changedSteps, selectedBranch(base));
  const withPicture = true;
  const result = await runManually(base, steps, server, undefined, withPicture);
  if ('problems' in result) return withEditResult(result);
  const executed = { scenario: result.scenario, steps, run: result.run };
  return { ...withEditResult(null), ...executed, points: findEditPoints(executed) };
}

/**
 * Whether a skipped insertion may make a later point in the same section refer to a different operation than the user
 * intended.
 */
function mayShiftPoint({ edit, skipReason }: AppliedEdit, later: Edit, branch: BranchSpec): boolean {
  return skipReason !== null && edit.kind !== 'fault' && sectionOf(edit, branch) === sectionOf(later, branch);
}

function sectionOf({ at }: Edit, { steps }: BranchSpec): number {
  return at === 'end' ? steps.length + 1 : at.step;
}

/** The operations of one step, in order. */
export function operationsIn({ points }: EditedRun, step: number): OperationDone[] {
  return points.filter((point) => point.step === step).flatMap(({ operation }) => operation ?? []);
}

function occurrenceOf(operation: OperationDone, stepOperations: readonly OperationDone[]) {
  return {
    operation: operation.name,
    occurrence: stepOperations.filter(({ name }) => name === operation.name).indexOf(operation) + 1,
  };
}

function changeFault(
  edited: EditedRun,
  { step, operation }: RunPoint,
  { fault: kind }: FaultEdit,
  fault: Fault | null,
): EditedStep[] | null {
  if (!operation) return null;
  const isPossible = kind ? possibleFaults(operation.name).includes(kind) : Boolean(operation.fault);
  if (!isPossible) return null;
  const sentOperations = operationsIn(edited, step);
  const steps = withFault(
    edited.steps,
    selectedBranch(edited.base),
    {
      step,
      next: occurrenceOf(operation, sentOperations),
      nextLine: operation.codeLine,
      sentOperations: sentOperations.slice(0, sentOperations.indexOf(operation)).map(toSite),
    },
    fault,
  );
  // Otherwise the actor would report the scripted outcome even though its only request failed.
  const interrupted = sentOperations.length === 1 && kind !== null && !isDelay(kind) && !reportsUnknown(edited, step);
  return steps.with(step, { ...assertDefined(steps[step], 'step'), interrupted });
}

function reportsUnknown({ run }: EditedRun, step: number): boolean {
  return run.branch.steps[step]?.concludes?.outcome === 'unknown';
}

function insertStep(edited: EditedRun, point: RunPoint, edit: StepEdit): EditedStep[] | null {
  const { base, steps, run, scenario } = edited;
  const process = 'process' in edit ? edit.process : '';
  const matchesEdit = (action: RunPoint['actions'][number]) =>
    action.kind === edit.kind && (action.kind === 'wait' || action.process === process);
  if (!point.actions.some(matchesEdit)) return null;
  // Running an actor moves its next step here, instead of adding one.
  const runsActor = edit.kind === 'run' && scenario.actors.some(({ name }) => name === process);
  const movedIndex = runsActor
    ? run.branch.steps.findIndex((step, index) => index > point.step && isActorStep(step) && step.actor === process)
    : -1;
  const stepsByKind = {
    run: { run: process },
    crash: { crash: process },
    restart: { restart: process },
    wait: { yaml: 'advance: 1m' },
  };
  const section = sectionOf(edit, selectedBranch(base));
  const inserted = { ...(steps[movedIndex] ?? stepsByKind[edit.kind]), section, edit: edited.edits.length };
  const others = steps.filter((_, index) => index !== movedIndex);
  if (!point.operation) return others.toSpliced(point.step, 0, inserted);
  const parts = splitAround(edited, point.step, point.operation, inserted).map((part) => ({ ...part, section }));
  return [...others.slice(0, point.step), ...parts, ...others.slice(point.step + 1)];
}

/** Splits a `run` step before `next`. A step that runs until idle first gets one step for each finished unit of work. */
function splitAround(edited: EditedRun, index: number, next: OperationDone, inserted: EditedStep): EditedStep[] {
  const branch = selectedBranch(edited.base);
  const step = toEditable(assertDefined(edited.steps[index], 'step'), branch) as Extract<EditedStep, { run: string }>;
  const sentOperations = operationsIn(edited, index);
  const operationsBeforeSplit = (unit: number) =>
    sentOperations.filter((operation) => operation.unit === unit && operation.id < next.id).map(toSite);
  const { until, ...oneUnit } = step;
  const parts: EditedStep[] = [];
  let current = until === 'idle' ? oneUnit : step;
  for (let unit = sentOperations[0]?.unit ?? next.unit; unit < next.unit; unit++) {
    const [faults, laterFaults] = splitFaults(current.faults ?? [], operationsBeforeSplit(unit));
    parts.push({ ...current, faults });
    const { label, request, ...repeatableFields } = current;
    current = { ...repeatableFields, faults: laterFaults };
  }
  const resumesUnit = edited.points.some(
    ({ step, operation }) => step < index && operation?.actor === next.actor && operation.unit === next.unit,
  );
  const stop = {
    step: 0,
    next: occurrenceOf(next, sentOperations),
    nextLine: next.codeLine,
    sentOperations: operationsBeforeSplit(next.unit),
    resumesUnit,
  };
  parts.push(...assertDefined(insertBefore([current], branch, stop, inserted), 'split step'));
  return until === 'idle' ? parts.with(-1, { ...assertDefined(parts.at(-1), 'step'), until }) : parts;
}
