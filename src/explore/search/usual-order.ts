// The depth of a schedule counts its faults, and its deviations from the usual order. Most bugs need very few of either.
// The usual order depends only on the enabled moves and the previous move, so it adds nothing to a state.

import { IMPLICIT_COMMIT } from '../../common/model/names.ts';
import { clockName, extendsSlowStatement, type Move } from '../free-run/move.ts';
import { countsAsFault } from './bound.ts';

/**
 * The last mover goes on with its oldest operation. If it cannot, the first participant that can takes over. A delayed
 * request arrives when nobody else can move, and a pause comes last.
 */
export function findUsualMove(moves: readonly Move[], previous: Move | null): Move | undefined {
  const rankOf = ({ actor, action }: Move): number => {
    if (action === 'advance') return 5;
    if (actor === clockName) return 4;
    if (action === 'arrival') return 3;
    if (actor !== previous?.actor) return 2;
    return action === IMPLICIT_COMMIT ? 0 : 1;
  };
  let usual: Move | undefined;
  for (const move of moves) {
    if (countsAsFault(move) || isSetting(move)) continue;
    if (!usual || rankOf(move) < rankOf(usual)) usual = move;
  }
  return usual;
}

/** What `move` adds to the depth of its schedule. */
export function measureDepth(move: Move, usual: Move | undefined, previous: Move | null): number {
  if (isSetting(move)) return 0;
  if (move.isEarly) return 1;
  const isInOrder = !usual || isSameOperation(move, usual) || isFreeChoice(move, previous);
  return (move.fault ? 1 : 0) + (isInOrder ? 0 : 1);
}

/** Such a move chooses who takes part, or how long the schedule or a fault is, but not an order. */
function isSetting(move: Move): boolean {
  const { action, straggler } = move;
  return action === 'stand-by' || action === 'end' || straggler !== undefined || extendsSlowStatement(move);
}

/** A fault names no partition. */
function isSameOperation(move: Move, usual: Move): boolean {
  const isSameCall = move.actor === usual.actor && move.action === usual.action && move.choice === usual.choice;
  return isSameCall && (move.fault !== null || move.firstPartition === usual.firstPartition);
}

/** A pause may follow a fault, as in an outage. After time has passed in the middle of the work, anyone may go first. */
function isFreeChoice({ action }: Move, previous: Move | null): boolean {
  if (action === 'advance') return Boolean(previous?.fault);
  if (!previous) return false;
  return previous.action === 'advance' || previous.isEarly === true || extendsSlowStatement(previous);
}
