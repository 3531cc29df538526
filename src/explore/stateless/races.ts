import { isOptional, type Move } from '../free-run/move.ts';
import { areDependent, enables, type Footprint } from './footprint.ts';

export interface MeasuredMove {
  readonly move: Move;
  readonly footprint: Footprint;
}

/** Two dependent moves of different participants whose order is not forced by any move between them. */
export interface Race {
  /** The index of the earlier move. */
  readonly earlierIndex: number;
  /** The moves to run instead of the earlier one, so that the later one overtakes it. */
  readonly reversal: readonly Move[];
  /** The moves of `reversal` that depend on no earlier move in it. Any of them can go first. */
  readonly initialMoves: readonly Move[];
}

interface OrderedMove extends MeasuredMove {
  readonly index: number;
  /** The indexes of the moves that must happen before this one. */
  readonly causes: ReadonlySet<number>;
}

/** Finds the races in a schedule whose later move is at index `from` or above. */
export function findRaces(schedule: readonly MeasuredMove[], from: number): Race[] {
  const races: Race[] = [];
  const preceding: OrderedMove[] = [];
  for (const [index, { move, footprint }] of schedule.entries()) {
    const causes = new Set<number>();
    const racingIndexes: number[] = [];
    for (const earlier of preceding.toReversed()) {
      if (causes.has(earlier.index) || !areDependent(earlier.footprint, footprint)) continue;
      if (earlier.move.actor !== move.actor && !enables(earlier.footprint, footprint))
        racingIndexes.push(earlier.index);
      for (const cause of [earlier.index, ...earlier.causes]) causes.add(cause);
    }
    const later = { move, footprint, index, causes };
    // An optional move is enabled only after all others, so it cannot overtake any.
    if (index >= from && !isOptional(move)) {
      for (const earlierIndex of racingIndexes) races.push(reverseRace(preceding, earlierIndex, later));
    }
    preceding.push(later);
  }
  return races;
}

function reverseRace(preceding: readonly OrderedMove[], earlierIndex: number, later: OrderedMove): Race {
  const independent = preceding.slice(earlierIndex + 1).filter(({ causes }) => !causes.has(earlierIndex));
  const reversal = [...independent, later];
  const initial = reversal.filter(({ causes }) => !reversal.some(({ index }) => causes.has(index)));
  return { earlierIndex, reversal: reversal.map(({ move }) => move), initialMoves: initial.map(({ move }) => move) };
}
