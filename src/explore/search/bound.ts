import { isCrash, isDelay, REBALANCE, type SearchFault, SHUTDOWN } from '../../common/model/fault.ts';
import { isSqlOperation } from '../../common/model/names.ts';
import { allOperations } from '../../simulator/programs/operations.ts';
import { whyImpossible } from '../../simulator/scenario/grammar/fault.ts';
import { createFault, type Move } from '../free-run/move.ts';
import type { LocalState } from '../free-run/run-state.ts';

/** Limits the faults in a schedule. An exploration is exhaustive only within its bound. */
export interface FaultBound {
  readonly faults: readonly SearchFault[];
  /** The maximum number of faults per schedule, including crashes. */
  readonly maxFaults: number;
  readonly crashes: number;
  /** Processes that move only when no other participant can. */
  readonly runsLast?: readonly string[];
}

export interface FaultsUsed {
  readonly faults: number;
  readonly crashes: number;
}

export const noFaultsUsed: FaultsUsed = { faults: 0, crashes: 0 };

export function countsAsFault({ fault, isEarly }: Move): boolean {
  return fault !== null || isEarly === true;
}

export function countFault(used: FaultsUsed, move: Move): FaultsUsed {
  if (!countsAsFault(move)) return used;
  return { faults: used.faults + 1, crashes: used.crashes + (isCrash(move.fault) ? 1 : 0) };
}

/** Returns the move itself, plus a copy for each fault that can hit it and that the bound still allows. */
export function withFaults(
  move: Move,
  used: FaultsUsed,
  { faults, maxFaults, crashes }: FaultBound,
  { sends: site, closesGracefully, hasBatch }: Partial<LocalState> = {},
): Move[] {
  const operation = site?.operation ?? allOperations.find((name) => name === move.action);
  if (!operation || used.faults >= maxFaults) return [move];
  const mayCrash = used.crashes < crashes;
  const possibleFaults = faults.filter((kind) => {
    // It needs no enabled operation; see `EnabledMoves`.
    if (kind === REBALANCE) return false;
    if (kind === SHUTDOWN) return closesGracefully;
    if (hasBatch && operation === 'fetch') return false;
    if (isCrash(kind) && !mayCrash) return false;
    return whyImpossible(operation, createFault(kind, operation)) === null;
  });
  if (!site) return [move, ...possibleFaults.map((fault) => ({ ...move, fault }))];
  const movesWithFault = Array.from({ length: site.count }, (_, index) => index + 1).flatMap((occurrence) => {
    // Within a step, an actor waits only for SQL. Its next request would overtake any other delayed one.
    const canWait = occurrence === site.count || isSqlOperation(operation);
    // A scenario can restart an actor only between its steps.
    return possibleFaults
      .filter((fault) => (fault === SHUTDOWN ? occurrence === 1 : canWait || !isDelay(fault)))
      .map((fault) => ({ ...move, fault, site, occurrence }));
  });
  return [move, ...movesWithFault];
}
