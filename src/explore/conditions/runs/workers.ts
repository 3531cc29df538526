// How a script lets the processes work.

import { assertDefined } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import { scenarioStart } from '../../../common/base/time.ts';
import type { ModuleChoice } from '../../../simulator/engine/participants/module-runtime.ts';
import type { Process } from '../../../simulator/engine/participants/process.ts';
import { isProgress } from '../../../simulator/engine/recovery.ts';
import type { Run } from '../../../simulator/engine/run.ts';
import type { World } from '../../../simulator/engine/world/world.ts';
import { programOf } from '../../../simulator/programs/registry.ts';
import type { ScheduledStep } from '../../../simulator/scenario/generate/schedule.ts';
import type { Scenario } from '../../../simulator/scenario/scenario.ts';
import type { ProcessSpec } from '../../../simulator/scenario/setup.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import type { Workload } from '../inputs.ts';
import type { Script, ScriptAction } from './script.ts';

/** The processes that find their work themselves: pollers, and then consumers. */
export function listWorkers({ processes }: Scenario): ProcessSpec[] {
  const workers = processes.filter((spec) => !programOf(spec).request);
  return workers.toSorted((one, other) => Number(one.consumer !== null) - Number(other.consumer !== null));
}

/** The pauses after which a run without `advance` steps had done its work. */
export function listWaits({ trace }: Run): number[] {
  return toWaits(eventsOf(trace, 'clock-advanced').map(({ clock }) => clock));
}

/** Like `listWaits`, but the clock stops only where there was work. */
export function listUsefulWaits({ trace }: Run): number[] {
  const clocks = new Set<number>();
  let clock = scenarioStart;
  for (const event of trace) {
    if (event.kind === 'clock-advanced') clock = event.clock;
    else if (clock > scenarioStart && isProgress(event)) clocks.add(clock);
  }
  return toWaits([...clocks]);
}

function toWaits(clocks: readonly number[]): number[] {
  return clocks.map((clock, index) => clock - (clocks[index - 1] ?? scenarioStart));
}

/** The workers finish each input before the next one arrives, in one step for each unit of work. */
export function handleOneByOne(
  { scenario, scriptedSteps }: Workload,
  inputs: readonly ScheduledStep[],
  waits: readonly number[] = [],
): Script {
  const work = listWorkers(scenario).map(({ name }) => ({ run: name }));
  const isScripted = (step?: ScheduledStep) => step && 'step' in step && scriptedSteps.includes(step.step);
  function* runWorkers({ recorder: { events }, processes }: World): Generator<ScriptAction> {
    for (let round = 0; round < limits.conditions.unitsPerInput; round++) {
      const firstEventIndex = events.length;
      for (const step of work) if (processes.get(step.run)?.state === 'ready') yield step;
      if (!events.slice(firstEventIndex).some(isProgress)) return;
    }
  }
  return {
    steps: [...inputs, ...work],
    *follow(world) {
      if (inputs.length === 0) yield* runWorkers(world);
      for (const [index, input] of inputs.entries()) {
        yield input;
        // An actor may be in the middle of a transaction.
        if (isScripted(input) && isScripted(inputs[index + 1])) continue;
        yield* runWorkers(world);
        for (const wait of waits) {
          yield wait;
          yield* runWorkers(world);
        }
      }
    },
  };
}

/** Only a module has these. */
interface ModuleFacts {
  readonly choices?: readonly ModuleChoice[];
  readonly holdsSessionLock?: boolean;
}

export function findProcess({ processes }: World, name: string): Process & ModuleFacts {
  return assertDefined(processes.get(name), `process ${name}`);
}

const startsUnit = ({ action }: ModuleChoice) => action === 'fetch' || action === 'start';

/** Whether a module has yet to finish its record or request. */
export function isInUnit(world: World, name: string): boolean {
  const { state, choices } = findProcess(world, name);
  return state === 'ready' && choices?.some(startsUnit) === false;
}

/**
 * Runs one unit of work while the clock stands still. An ordinary step would let a module retry for as long as it likes,
 * so a module sends one operation at a time, until it waits for a timer or `shouldStop` says so.
 */
export function* takeTurn(
  world: World,
  step: ScheduledStep & { readonly run: string },
  shouldStop = () => false,
): Generator<ScriptAction> {
  const process = findProcess(world, step.run);
  if (process.state === 'dead') yield { restart: step.run };
  if (process.state !== 'ready') return;
  if (!process.choices) return yield step;
  // The module starts, and gets the request.
  yield { ...step, order: [] };
  let mayStart = !programOf(process.spec).request || Boolean(process.volatileState?.request);
  for (let count = 0; count < limits.outage.operationsPerTurn && process.state === 'ready' && !shouldStop(); count++) {
    const index = process.choices.findIndex(({ isQueued }) => !isQueued);
    const choice = process.choices[index];
    if (!choice || (startsUnit(choice) && !mayStart)) return;
    mayStart &&= !startsUnit(choice);
    yield { run: step.run, order: [index + 1] };
  }
}

/** Gives the processes turns until a round makes no progress. The clock stands still. */
export function* takeRounds(world: World, names: readonly string[]): Generator<ScriptAction> {
  const { events } = world.recorder;
  for (let round = 0; round < limits.conditions.unitsPerInput; round++) {
    const firstEventIndex = events.length;
    for (const run of names) yield* takeTurn(world, { run });
    if (!events.slice(firstEventIndex).some(isProgress)) return;
  }
}
