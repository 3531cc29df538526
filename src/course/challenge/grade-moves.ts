// Grades a written list of moves for a break challenge.

import type { LocalText } from '../../common/model/text.ts';
import { type Point, pointKey } from '../../explore/stepping/edit.ts';
import { type EditedRun, withEdit } from '../../explore/stepping/edited-run.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { ChallengeMove } from '../../simulator/scenario/challenge.ts';
import { type BreakChallenge, findMoveTargets, moveToEdit, scoreMoves } from './moves.ts';
import { solutionMessages } from './solution-texts.ts';

export type MovesResult =
  | {
      readonly kind: 'won' | 'lost';
      readonly edited: EditedRun;
      readonly moves: number;
      readonly runsAfterMoves: readonly EditedRun[];
    }
  /** The move at `index` is impossible. */
  | { readonly kind: 'mistake'; readonly index: number; readonly why: LocalText };

const describePoint = ({ operation, nth }: Point) => (nth === 1 ? `${operation}` : `${operation} (occurrence: ${nth})`);

/** Applies the moves in order, starting from the run without moves. Accepts only moves that the game would offer. */
export async function gradeMoves(
  start: EditedRun,
  moves: readonly ChallengeMove[],
  challenge: BreakChallenge,
  server: DatabaseServer,
): Promise<MovesResult> {
  let editedRun = start;
  const runsAfterMoves: EditedRun[] = [];
  for (const [index, move] of moves.entries()) {
    const edit = moveToEdit(move);
    const targets = findMoveTargets(editedRun, challenge).filter(({ at }) => at.step === move.step);
    const target = targets.find(({ at }) => pointKey(at) === pointKey(edit.at));
    if (!target) {
      const alternatives = targets.map(({ at }) => describePoint(at)).join(', ');
      return {
        kind: 'mistake',
        index,
        why: solutionMessages.noOperation(move.step, describePoint(edit.at), alternatives),
      };
    }
    editedRun = await withEdit(editedRun, edit, server);
    if (editedRun.edits.at(-1)?.skipReason) {
      const alternatives = target.faults.filter((fault) => fault !== move.fault).join(', ');
      return {
        kind: 'mistake',
        index,
        why: solutionMessages.impossibleFault(move.fault, move.operation, alternatives),
      };
    }
    runsAfterMoves.push(editedRun);
  }
  const score = scoreMoves(editedRun, challenge);
  return { kind: score.isWon ? 'won' : 'lost', edited: editedRun, moves: score.moves, runsAfterMoves };
}
