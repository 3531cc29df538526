// The edits that a user can make to a run, at each moment of its picture. Moments are 1-based, as in the page URL.

import type { FaultKind } from '../../common/model/fault.ts';
import type { LocalText } from '../../common/model/text.ts';
import { type Action, type Point, pointKey } from '../../explore/stepping/edit.ts';
import { type AppliedEdit, type EditedRun, isChanged, operationsIn } from '../../explore/stepping/edited-run.ts';
import { possibleFaults } from '../../explore/stepping/manual-run.ts';
import type { Picture } from '../../simulator/picture/picture.ts';
import { operationName } from '../../simulator/report/narration/reply.ts';
import type { OperationDone } from '../../simulator/trace/event.ts';
import { describeEdit, explainSkippedEdit } from './edit-texts.ts';
import { type EditVerdict, evaluateEdits, invariantNames, verdictNotes } from './edited-picture.ts';
import type { SpecResult } from './execute-spec.ts';

/** An operation that a fault can hit. */
export interface FaultTarget {
  readonly at: Point;
  readonly moment: number;
  readonly name: string;
  readonly fault: FaultKind | null;
  readonly possible: readonly FaultKind[];
}

/** A place where a step can be inserted, before `moment`. */
export interface InsertionPoint {
  readonly at: Point | 'end';
  readonly moment: number;
  readonly actions: readonly Action[];
}

export interface Choices {
  readonly branch: string | null;
  readonly targets: readonly FaultTarget[];
  /** The insertion points. The last one follows the final step. */
  readonly gaps: readonly InsertionPoint[];
  /**
   * One entry per edit. `moment` is null if the picture does not show the edit, for example because a later edit
   * replaced it.
   */
  readonly changes: readonly {
    readonly text: LocalText;
    readonly moment: number | null;
    /** The fault that the operation had before. */
    readonly replaces: FaultKind | null;
    /** Why the edit was skipped; null if it was applied. */
    readonly skipReason: LocalText | null;
  }[];
  /** Null if nothing is changed. */
  readonly verdict: EditVerdict | null;
  /** The first violation, preferring one that the edits introduced. */
  readonly violation: LocalText | null;
  /** Caveats about the verdict. */
  readonly notes: readonly LocalText[];
}

export function listEditChoices(executed: SpecResult, picture: Picture): Choices {
  const { edited } = executed;
  const moments = indexMoments(picture);
  const targets: FaultTarget[] = [];
  const gaps: InsertionPoint[] = [];
  for (const { at, step, operation, actions } of edited.points) {
    const moment = operation ? moments.ofOperation(operation) : moments.ofStep(step);
    if (moment === null) continue;
    if (actions.length > 0) gaps.push({ at, moment, actions });
    if (!operation || at === 'end') continue;
    const name = `${operation.actor} · ${operationName(operation)}`;
    targets.push({ at, moment, name, fault: operation.fault?.kind ?? null, possible: possibleFaults(operation.name) });
  }
  const changes = edited.edits.map((applied, index) => {
    const step = edited.steps.findIndex(({ edit }) => edit === index);
    const moment = step < 0 ? moments.ofOperation(changedOperation(edited, applied)) : moments.ofStep(step);
    return {
      text: describeEdit(applied),
      moment,
      replaces: applied.operation?.fault?.kind ?? null,
      skipReason: explainSkippedEdit(applied),
    };
  });
  const violated = picture.end.invariants.filter((invariant) => invariant.verdict === 'violated');
  const originalViolations = invariantNames(executed.original, 'violated');
  const violation = (violated.find(({ name }) => !originalViolations.includes(name)) ?? violated[0])?.text ?? null;
  const verdict = isChanged(edited) ? evaluateEdits(executed) : null;
  return { branch: edited.base.branch, targets, gaps, changes, verdict, violation, notes: verdictNotes(executed) };
}

export function indexMoments({ moments }: Picture) {
  const momentByOperation = new Map<number | undefined, number>();
  const momentByStep = new Map<number, number>();
  for (const [index, { step, message }] of moments.entries()) {
    if (!momentByStep.has(step)) momentByStep.set(step, index + 1);
    if (message && !message.late) momentByOperation.set(message.id, index + 1);
  }
  return {
    /** Null for an empty poll, which the picture may omit. */
    ofOperation: (operation?: OperationDone | null) => momentByOperation.get(operation?.id) ?? null,
    ofStep: (index: number) => momentByStep.get(index + 1) ?? moments.length + 1,
  };
}

/** Finds the operation that a fault edit affects after all later edits are applied. */
function changedOperation(
  edited: EditedRun,
  { edit, fault, skipReason }: AppliedEdit,
): OperationDone | null | undefined {
  if (skipReason || edit.kind !== 'fault') return null;
  if (!fault)
    return edited.points.find(({ at, operation }) => pointKey(at) === pointKey(edit.at) && !operation?.fault)
      ?.operation;
  for (const [index, step] of edited.steps.entries()) {
    const plannedFault = 'faults' in step && step.faults?.find((candidate) => candidate.fault === fault);
    if (plannedFault)
      return operationsIn(edited, index).filter(({ name }) => name === plannedFault.operation)[
        plannedFault.occurrence - 1
      ];
  }
  return null;
}
