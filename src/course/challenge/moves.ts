// Evaluates a break challenge. Each move injects one fault, and the goal is to violate an invariant.

import { assertDefined } from '../../common/base/assert.ts';
import type { FaultKind } from '../../common/model/fault.ts';
import type { FaultEdit, Point } from '../../explore/stepping/edit.ts';
import { type EditedRun, uneditedRun, withEdit } from '../../explore/stepping/edited-run.ts';
import { possibleFaults } from '../../explore/stepping/manual-run.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { type Run, runBranch } from '../../simulator/engine/run.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import type { Challenge, ChallengeMove } from '../../simulator/scenario/challenge.ts';
import type { OperationDone } from '../../simulator/trace/event.ts';

export type BreakChallenge = Challenge & { readonly kind: 'break' };

export interface MoveTarget {
  readonly at: Point;
  readonly operation: OperationDone;
  readonly faults: readonly FaultKind[];
}

/** Runs the first branch without any moves. */
export async function runWithoutMoves({ scenario, file }: LoadedScenario, server: DatabaseServer): Promise<EditedRun> {
  const branch = assertDefined(scenario.branches[0], 'branch');
  const base = { source: file.text, scenario, branch: branch.name, variant: null, processes: 1 };
  return uneditedRun(base, await runBranch(scenario, branch, server, { withPicture: true }));
}

/**
 * Returns the operations into which a student may inject a fault: process operations that have none yet. Actors only
 * supply the input.
 */
export function findMoveTargets({ points, scenario }: EditedRun, { faults }: Pick<Challenge, 'faults'>): MoveTarget[] {
  return points.flatMap(({ at, operation }) => {
    if (at === 'end' || !operation || operation.fault) return [];
    const allowedFaults = possibleFaults(operation.name).filter((kind) => faults.includes(kind));
    const isByProcess = scenario.processes.some(({ name }) => name === operation.actor);
    return allowedFaults.length > 0 && isByProcess ? { at, operation, faults: allowedFaults } : [];
  });
}

export function moveToEdit({ step, actor, operation, occurrence, fault }: ChallengeMove): FaultEdit {
  return { kind: 'fault', at: { step, actor, operation, nth: occurrence }, fault };
}

export function violatesGoal({ invariants }: Run, { invariant }: Pick<BreakChallenge, 'invariant'>): boolean {
  return invariants.some(({ name, verdict }) => name === invariant && verdict === 'violated');
}

/**
 * Scores the student's edits. They may come from a URL, so an edit that the challenge does not allow prevents a win.
 */
export function scoreMoves(
  edited: EditedRun,
  challenge: BreakChallenge,
): { readonly isWon: boolean; readonly moves: number } {
  const appliedEdits = edited.edits.flatMap(({ edit, skipReason }) => (skipReason === null ? edit : []));
  const areEditsAllowed = appliedEdits.every(
    (edit) =>
      edit.kind === 'fault' &&
      (edit.fault === null || challenge.faults.includes(edit.fault)) &&
      edited.scenario.processes.some(({ name }) => name === edit.at.actor),
  );
  const faults = new Set(edited.points.flatMap(({ operation }) => (operation?.fault ? operation.id : [])));
  return {
    isWon: areEditsAllowed && violatesGoal(edited.run, challenge),
    moves: Math.min(faults.size, appliedEdits.length),
  };
}

/** Searches for at most `maxMoves` additional moves that win. Returns null if there are none. */
export async function winningMoves(
  start: EditedRun,
  challenge: BreakChallenge,
  maxMoves: number,
  server: DatabaseServer,
): Promise<FaultEdit[] | null> {
  if (violatesGoal(start.run, challenge)) return [];
  if (maxMoves <= 0) return null;
  for (const { at, faults } of findMoveTargets(start, challenge))
    for (const fault of faults) {
      const edit: FaultEdit = { kind: 'fault', at, fault };
      const remainingMoves = await winningMoves(await withEdit(start, edit, server), challenge, maxMoves - 1, server);
      if (remainingMoves) return [edit, ...remainingMoves];
    }
  return null;
}

/** Returns null if the solution is withheld, because its length is a hint too. */
export function countFewestMoves({ solution, isWithheld }: BreakChallenge): number | null {
  return isWithheld ? null : solution.length;
}
