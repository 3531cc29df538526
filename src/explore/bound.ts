import type { FaultKind } from '../model/fault.js';
import { allOperations } from '../programs/operations.js';
import { impossible } from '../scenario/faults.js';
import { faultOf, type Move } from './move.js';

/** What an exploration is complete within. */
export interface Bound {
  readonly faults: readonly FaultKind[];
  /** In one schedule, at most; crashes count among them. */
  readonly maxFaults: number;
  readonly crashes: number;
}

/** The faults that a schedule has had so far. */
export interface Spent {
  readonly faults: number;
  readonly crashes: number;
}

export const nothingSpent: Spent = { faults: 0, crashes: 0 };

export function isCrash(kind: FaultKind | null): boolean {
  return kind === 'crash-before' || kind === 'crash-after';
}

export function spend({ faults, crashes }: Spent, { fault }: Move): Spent {
  return fault === null ? { faults, crashes } : { faults: faults + 1, crashes: crashes + (isCrash(fault) ? 1 : 0) };
}

/** A move as it is, and with every fault that can happen to it and is left. */
export function withFaults(move: Move, spent: Spent, { faults, maxFaults, crashes }: Bound): Move[] {
  const operation = allOperations.find((name) => name === move.deed);
  if (!operation || spent.faults >= maxFaults) return [move];
  const possible = faults.filter((kind) => {
    return !(isCrash(kind) && spent.crashes >= crashes) && impossible(operation, faultOf(kind, operation)) === null;
  });
  return [move, ...possible.map((fault) => ({ ...move, fault }))];
}
