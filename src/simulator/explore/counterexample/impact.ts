import type { InvariantName } from '../../../common/model/names.js';
import { notGuaranteedBy, type RunSetup, runsBuggyVariant } from '../free-run/setup.js';

/** Invariants that detect a bug before it loses or duplicates any data. */
const earlyWarnings: readonly InvariantName[] = [
  'marker-with-row',
  'contiguous-checkpoint',
  'honest-outcome',
  'repository-contract',
];

/** A lower rank shows the impact of a bug more clearly. */
const impactRanks = { incorrectData: 0, stuckWork: 1, earlyWarning: 2, notGuaranteed: 3 };

/** Returns one of `impactRanks`. */
export function rankByImpact(invariant: string): number {
  if (earlyWarnings.some((name) => name === invariant)) return impactRanks.earlyWarning;
  return invariant === 'drained' ? impactRanks.stuckWork : impactRanks.incorrectData;
}

/** Groups violated invariants in the order in which an example should show them. */
export function groupByImpact(setup: RunSetup, violated: Iterable<string>): string[][] {
  const exempt: readonly string[] = runsBuggyVariant(setup) ? [] : notGuaranteedBy(setup);
  const groups: string[][] = [];
  for (const name of new Set(violated)) {
    const rank = exempt.includes(name) ? impactRanks.notGuaranteed : rankByImpact(name);
    groups[rank] = [...(groups[rank] ?? []), name];
  }
  // An unused rank leaves a hole in the array.
  return groups.filter(Boolean);
}
