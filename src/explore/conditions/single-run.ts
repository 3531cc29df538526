// Outages, backlogs and replays are single runs of generated scenarios, so a loss can be repeated like any other.

import { assert, assertDefined } from '../../common/base/assert.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { type BaseScenario, generateScenarioYaml } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';
import { loadScenario } from '../../simulator/scenario/load.ts';
import type { BranchSpec, Scenario } from '../../simulator/scenario/scenario.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';

export function hasFailed({ trace, invariants }: Run): boolean {
  return (
    eventsOf(trace, 'expectation').some(({ met }) => !met) || invariants.some(({ verdict }) => verdict === 'violated')
  );
}

export function writeScript(base: BaseScenario, steps: readonly ScheduledStep[]): string {
  const { id, title } = base.scenario;
  return generateScenarioYaml(base, { id, title, teaches: null, steps, without: {}, end: {}, withoutComments: true });
}

export function loadScript(source: string): { readonly scenario: Scenario; readonly branch: BranchSpec } {
  const loaded = loadScenario(source);
  assert(loaded.kind === 'scenario', 'the scenario generated for a challenge is invalid');
  return { scenario: loaded.scenario, branch: assertDefined(loaded.scenario.branches[0], 'branch') };
}
