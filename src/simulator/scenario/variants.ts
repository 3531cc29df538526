import type { ProgramVariant } from '../programs/program.js';
import { expectedViolationsFor } from './expectation.js';
import type { BranchSpec, Scenario } from './scenario.js';

/** The name of the scenario as written, if it has `variants`. */
export const defaultVariantName = 'default';

export type VariantInfo = Pick<ProgramVariant, 'name' | 'correct' | 'summary'>;

/** The scenario's own variants, the default first. One counts as correct unless `violates` says that it breaks. */
export function ownVariants({ variants, branches }: Scenario): VariantInfo[] {
  if (!variants) return [];
  return [
    { name: defaultVariantName, summary: { en: 'the steps as written', ru: 'шаги без изменений' } },
    ...variants.map(({ name, replaces }) => ({
      name,
      summary: { en: `replaces ${replaces.join(', ')}`, ru: `заменяет ${replaces.join(', ')}` },
    })),
  ].map((variant) => ({
    ...variant,
    correct: branches.every(({ end }) => expectedViolationsFor(end.violates, variant.name).length === 0),
  }));
}

/** The branch with the steps of the variant. A variant of a program changes no step. */
export function branchInVariant(branch: BranchSpec, variant: string | null | undefined): BranchSpec {
  return branch.byVariant?.get(variant ?? '') ?? branch;
}

/** The variant that the expectations describe. With a program and `variants` it has two names; `chosen` picks one. */
export function writtenVariant({ variants, processes }: Scenario, chosen: string | undefined): string | undefined {
  return variants && (chosen === defaultVariantName || !processes[0]) ? defaultVariantName : processes[0]?.variant;
}
