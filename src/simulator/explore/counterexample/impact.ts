import type { InvariantName } from '../../../common/model/names.js';
import { notGuaranteedBy, type RunSetup, runsBuggyVariant } from '../free-run/setup.js';

/** Invariants that detect a bug before it loses or duplicates any data. */
const earlyWarnings: readonly InvariantName[] = [
  'marker-with-row',
  'contiguous-checkpoint',
  'honest-outcome',
  'repository-contract',
];

/**
 * Ranks a violation by how clearly it shows the impact: 0 for incorrect data, 1 for stuck work, 2 for an early warning.
 */
export function rankByImpact(invariant: string): number {
  if (earlyWarnings.some((name) => name === invariant)) return 2;
  return invariant === 'drained' ? 1 : 0;
}

/** Groups violated invariants in the order in which an example should show them. */
export function groupByImpact(setup: RunSetup, violated: Iterable<string>): string[][] {
  const exempt: readonly string[] = runsBuggyVariant(setup) ? [] : notGuaranteedBy(setup);
  const groups: string[][] = [];
  for (const name of new Set(violated)) {
    const rank = exempt.includes(name) ? 3 : rankByImpact(name);
    groups[rank] = [...(groups[rank] ?? []), name];
  }
  return groups.filter(Boolean);
}
