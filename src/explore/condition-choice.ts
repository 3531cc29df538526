// Decides which conditions `explore` tests.

import { CONDITIONS, type Condition, listConditions } from '../common/model/survives.ts';
import type { Scenario } from '../simulator/scenario/scenario.ts';
import type { ChoiceSource } from './report/checked.ts';

export interface ChoiceOptions {
  readonly thorough?: boolean | undefined;
  readonly quick?: boolean | undefined;
  /** Whether the ordinary search runs random schedules. */
  readonly isSampled?: boolean;
}

export interface ConditionChoice {
  readonly conditions: readonly Condition[];
  readonly source: ChoiceSource;
}

export function chooseConditions({ survives, processes }: Scenario, options: ChoiceOptions): ConditionChoice {
  if (options.thorough) return { conditions: CONDITIONS, source: 'option' };
  if (options.quick) return { conditions: [], source: 'option' };
  if (survives) return { conditions: listConditions(survives), source: 'scenario' };
  // Scripted actors alone have no code to test.
  const hasConditions = processes.length > 0 && !options.isSampled;
  return { conditions: hasConditions ? CONDITIONS : [], source: 'default' };
}
