import { isOptional, type Move } from '../free-run/move.js';
import { areDependent, enables, type Footprint } from './footprint.js';

export interface MeasuredMove {
  readonly move: Move;
  readonly footprint: Footprint;
}

/** Two dependent moves of different participants whose order is not forced by any move between them. */
export interface Race {
  /** The index of the earlier move. */
  readonly at: number;
  /** The moves to run instead of the earlier one, so that the later one overtakes it. */
  readonly reversal: readonly Move[];
  /** The moves of `reversal` that depend on no earlier move in it. Any of them can go first. */
  readonly starts: readonly Move[];
}

/** Finds the races in a schedule whose later move is at index `from` or above. */
export function findRaces(schedule: readonly MeasuredMove[], from: number): Race[] {
  const races: Race[] = [];
  const seen: (MeasuredMove & { readonly index: number; readonly causes: ReadonlySet<number> })[] = [];
  for (const [index, { move, footprint }] of schedule.entries()) {
    const causes = new Set<number>();
    const rivals: number[] = [];
    for (const earlier of seen.toReversed()) {
      if (causes.has(earlier.index) || !areDependent(earlier.footprint, footprint)) continue;
      if (earlier.move.actor !== move.actor && !enables(earlier.footprint, footprint)) rivals.push(earlier.index);
      for (const cause of [earlier.index, ...earlier.causes]) causes.add(cause);
    }
    const later = { move, footprint, index, causes };
    // An optional move is enabled only after all others, so it cannot overtake any.
    for (const at of index < from || isOptional(move) ? [] : rivals) {
      const moved = [...seen.slice(at + 1).filter((later) => !later.causes.has(at)), later];
      const starts = moved.filter((measured) => !moved.some((other) => measured.causes.has(other.index)));
      races.push({ at, reversal: moved.map((measured) => measured.move), starts: starts.map((start) => start.move) });
    }
    seen.push(later);
  }
  return races;
}
