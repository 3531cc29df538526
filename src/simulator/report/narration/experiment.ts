import { runsDefaultVariants } from '../../engine/participants/running-variants.ts';
import type { Run } from '../../engine/run.ts';
import { listExternalHandlers } from '../../scenario/external-handlers.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { declaredCases } from '../../suite/cases.ts';
import type { ReportOptions } from '../report.ts';

/**
 * Whether the run uses a variant that the author did not declare. Its report shows what happened, and nothing about the
 * expectations, which describe other code.
 */
export function isExperiment(
  scenario: Scenario,
  { variant, keepsExpectations }: Pick<ReportOptions, 'variant' | 'keepsExpectations'>,
): boolean {
  if (variant === null || keepsExpectations || listExternalHandlers(scenario).size > 0) return false;
  const isDeclared = declaredCases(scenario).some((declared) => declared.variant === variant);
  return !isDeclared && !runsDefaultVariants(scenario, variant);
}

/** The author expects a violation from the default variant, which says nothing about this one. */
export function withoutExpectedViolations(run: Run): Run {
  return { ...run, invariants: run.invariants.map((invariant) => ({ ...invariant, expectsViolation: false })) };
}
