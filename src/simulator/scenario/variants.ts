import type { ProgramVariant } from '../programs/program.ts';
import { expectedViolationsFor } from './expectation.ts';
import type { BranchSpec, Scenario } from './scenario.ts';

/** The name of the scenario as written, if it has `variants`. */
export const defaultVariantName = 'default';

export type VariantInfo = Pick<ProgramVariant, 'name' | 'correct' | 'summary'>;

/**
 * Returns the variants that the scenario defines, starting with the default. A variant counts as correct unless
 * `violates` expects a violation from it.
 */
export function scenarioVariants({ variants, branches }: Scenario): VariantInfo[] {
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

/** Returns the branch with the variant's steps. A program variant does not change the steps. */
export function branchInVariant(branch: BranchSpec, variant: string | null | undefined): BranchSpec {
  return branch.byVariant?.get(variant ?? '') ?? branch;
}

/**
 * Returns the variant that the expectations describe. If the scenario has both a program and `variants`, that variant
 * has two names, and `chosen` selects one.
 */
export function findBaselineVariant({ variants, processes }: Scenario, chosen: string | undefined): string | undefined {
  const programVariant = processes[0]?.variant;
  if (!variants) return programVariant;
  return chosen === defaultVariantName || programVariant === undefined ? defaultVariantName : programVariant;
}
