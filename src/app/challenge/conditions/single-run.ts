// Outages and backlogs are single runs of generated scenarios, so a loss replays like any other.

import { assert, present } from '../../../common/base/assert.js';
import type { LocalText } from '../../../common/model/text.js';
import type { Run } from '../../../simulator/engine/run.js';
import { programOf } from '../../../simulator/programs/registry.js';
import { type BaseScenario, generateScenarioYaml } from '../../../simulator/scenario/generate/scenario-yaml.js';
import type { ScheduledStep } from '../../../simulator/scenario/generate/schedule.js';
import { loadScenario } from '../../../simulator/scenario/load.js';
import type { BranchSpec, Scenario } from '../../../simulator/scenario/scenario.js';
import type { ProcessSpec } from '../../../simulator/scenario/setup.js';

export interface SingleRun {
  readonly run: Run;
  /** Writes the scenario that repeats the run. */
  toSource(): string;
  /** The sentence that tells the student what this run did. */
  readonly situation: LocalText;
  /** The number of faults to report for it. */
  readonly faults: number;
}

export function writeScript(base: BaseScenario, steps: readonly ScheduledStep[]): string {
  const { id, title } = base.scenario;
  return generateScenarioYaml(base, { id, title, teaches: null, steps, without: {}, end: {}, withoutComments: true });
}

export function loadScript(source: string): { readonly scenario: Scenario; readonly branch: BranchSpec } {
  const loaded = loadScenario(source);
  assert(loaded.kind === 'scenario', 'the scenario generated for a challenge is invalid');
  return { scenario: loaded.scenario, branch: present(loaded.scenario.branches[0], 'branch') };
}

/** The processes that find their work themselves: pollers, and then consumers. */
export function listWorkers({ processes }: Scenario): ProcessSpec[] {
  const workers = processes.filter((spec) => !programOf(spec).request);
  return workers.toSorted((one, other) => Number(one.consumer !== null) - Number(other.consumer !== null));
}
