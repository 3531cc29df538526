import { programOf, programs } from '../programs/registry.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { scenarioVariants, type VariantInfo } from '../scenario/variants.ts';

/** One test of a suite: a scenario, as written or with another variant. */
export interface SuiteCase {
  /** The scenario's id and the variant, if any: `duplicate-900`, `duplicate-900.no-inbox`. */
  readonly name: string;
  readonly scenario: Scenario;
  /** Null keeps the variants that the scenario configures. */
  readonly variant: string | null;
}

/** One case for the scenario as written, and one for each other variant named in its `violates`. */
export function declaredCases(scenario: Scenario): SuiteCase[] {
  const namedVariants = scenario.branches.flatMap(({ end }) => Object.keys(end.violates?.byVariant ?? {}));
  const otherVariants = [...new Set(namedVariants)].filter((variant) => !isConfiguredVariant(scenario, variant));
  return [createCase(scenario, null), ...otherVariants.map((variant) => createCase(scenario, variant))];
}

/** Returns the test case for a variant, or null if neither the scenario nor its programs define it. */
export function findVariantCase(scenario: Scenario, variant: string): SuiteCase | null {
  if (!listVariantNames(scenario).includes(variant)) return null;
  return createCase(scenario, isConfiguredVariant(scenario, variant) ? null : variant);
}

export function listVariantNames(scenario: Scenario): string[] {
  return variantInfos(scenario).map(({ name }) => name);
}

export function variantInfos(scenario: Scenario): VariantInfo[] {
  const programVariants = programs
    .filter(({ name }) => scenario.processes.some(({ program }) => program === name))
    .flatMap(({ variants }) => variants);
  return [...scenarioVariants(scenario), ...programVariants].map(({ name, correct, summary }) => ({
    name,
    correct,
    summary,
  }));
}

/** Unlike {@link findVariantCase}, this does not check that the variant exists. */
export function createCase(scenario: Scenario, variant: string | null): SuiteCase {
  return { name: variant === null ? scenario.id : `${scenario.id}.${variant}`, scenario, variant };
}

/** Whether every process that can run the variant already does. */
function isConfiguredVariant({ processes, variants }: Scenario, variant: string): boolean {
  if (variants?.some(({ name }) => name === variant)) return false;
  return processes
    .filter((process) => programOf(process).variants.some(({ name }) => name === variant))
    .every((process) => process.variant === variant);
}
