import { invariantTraits } from '../../simulator/invariants/registry.ts';
import { listExempt, type RunSetup } from '../free-run/setup.ts';

/** A lower rank shows the impact of a bug more clearly. */
const impactRanks = { 'incorrect-data': 0, 'stuck-work': 1, 'early-warning': 2, 'not-guaranteed': 3 };

/** Returns one of `impactRanks`. */
export function rankByImpact(invariant: string): number {
  return impactRanks[invariantTraits(invariant)?.impact ?? 'incorrect-data'];
}

/** Groups violated invariants in the order in which an example should show them. */
export function groupByImpact(setup: RunSetup, violated: Iterable<string>): string[][] {
  const exempt: readonly string[] = listExempt(setup);
  const groups: string[][] = [];
  for (const name of new Set(violated)) {
    const rank = exempt.includes(name) ? impactRanks['not-guaranteed'] : rankByImpact(name);
    groups[rank] = [...(groups[rank] ?? []), name];
  }
  // An unused rank leaves a hole in the array.
  return groups.filter(Boolean);
}
