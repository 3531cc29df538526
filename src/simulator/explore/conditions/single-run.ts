// Outages, backlogs and replays are single runs of generated scenarios, so a loss can be repeated like any other.

import { assert, present } from '../../../common/base/assert.js';
import { formatDuration } from '../../../common/base/time.js';
import type { LocalText } from '../../../common/model/text.js';
import type { DatabaseServer } from '../../../servers/postgres/database.js';
import { type Run, runBranch } from '../../engine/run.js';
import type { World } from '../../engine/world/world.js';
import { programOf } from '../../programs/registry.js';
import { type BaseScenario, generateScenarioYaml } from '../../scenario/generate/scenario-yaml.js';
import type { ScheduledStep } from '../../scenario/generate/schedule.js';
import { loadScenario } from '../../scenario/load.js';
import type { BranchSpec, Scenario } from '../../scenario/scenario.js';
import type { ProcessSpec } from '../../scenario/setup.js';
import { eventsOf } from '../../trace/steps.js';

export interface SingleRun {
  readonly run: Run;
  /** Writes the scenario that repeats the run. */
  toSource(): string;
  /** The sentences that tell the student what this run did. */
  readonly situation: readonly LocalText[];
  /** The number of faults to report for it. */
  readonly faults: number;
}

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
  return { scenario: loaded.scenario, branch: present(loaded.scenario.branches[0], 'branch') };
}

/** A step, or the milliseconds to wait. */
export type ScriptAction = ScheduledStep | number;

/**
 * Runs a script that may depend on the live world. `steps` must hold every step that `follow` yields; without `follow`,
 * they run in order.
 */
export async function runScript(
  base: BaseScenario,
  steps: readonly ScheduledStep[],
  server: DatabaseServer,
  follow: (world: World) => Iterable<ScriptAction> = () => steps,
): Promise<Pick<SingleRun, 'run' | 'toSource'>> {
  const toAdvance = (milliseconds: number) => ({ yaml: `advance: ${formatDuration(milliseconds)}` });
  const { scenario, branch } = loadScript(writeScript(base, [...steps, toAdvance(1)]));
  const advance = branch.steps.at(-1);
  assert(advance?.action === 'advance', 'the last step of a script is not an advance');
  const takenSteps: ScheduledStep[] = [];
  const run = await runBranch(scenario, branch, server, {
    *chooseSteps(world) {
      for (const action of follow(world)) {
        const isWait = typeof action === 'number';
        takenSteps.push(isWait ? toAdvance(action) : action);
        yield isWait ? { ...advance, milliseconds: action } : present(branch.steps[steps.indexOf(action)], 'step');
      }
    },
  });
  return { run, toSource: () => writeScript(base, takenSteps) };
}

/** The processes that find their work themselves: pollers, and then consumers. */
export function listWorkers({ processes }: Scenario): ProcessSpec[] {
  const workers = processes.filter((spec) => !programOf(spec).request);
  return workers.toSorted((one, other) => Number(one.consumer !== null) - Number(other.consumer !== null));
}
