// Which violations of a search count.

import type { Exploration } from './exploration.ts';
import type { WrittenViolation } from './written-steps.ts';

/** The invariants that a schedule or the written steps violate. For a correct variant, only the guaranteed ones count. */
export function violatedInvariants(exploration: Exploration): string[] {
  return [...violatedInSchedules(exploration), ...violatedOnlyAsWritten(exploration).map(({ invariant }) => invariant)];
}

export function violatedInSchedules(exploration: Exploration): string[] {
  const allViolated = new Set(exploration.ends.flatMap(({ violated }) => violated));
  return [...allViolated].filter((name) => isGuaranteed(name, exploration));
}

/** The violations of the written steps that count, and that no schedule has. */
export function violatedOnlyAsWritten(exploration: Exploration): WrittenViolation[] {
  const inSchedules = violatedInSchedules(exploration);
  return (exploration.written?.violations ?? []).filter(
    ({ invariant, excuse }) => !excuse && isGuaranteed(invariant, exploration) && !inSchedules.includes(invariant),
  );
}

export function isGuaranteed(name: string, { expected, notGuaranteed }: Exploration): boolean {
  return expected !== 'holds' || !notGuaranteed.some((invariant) => invariant === name);
}
