import { runsDefaultVariants } from '../../engine/participants/running-variants.ts';
import { listExternalHandlers } from '../../scenario/external-handlers.ts';
import type { Scenario } from '../../scenario/scenario.ts';

/**
 * Whether a report may show `intro`, `say`, `ask` and `teaches`. They describe the code that the author chose, even
 * before its first step, so any of them may be false for another variant or an external handler.
 */
export function showsAuthorTexts(scenario: Scenario, variant: string | null): boolean {
  return runsDefaultVariants(scenario, variant) && listExternalHandlers(scenario).size === 0;
}
