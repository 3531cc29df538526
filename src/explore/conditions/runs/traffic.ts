// A run without faults in which a script can interrupt a module before any operation, and then send the remaining inputs.

import type { World } from '../../../simulator/engine/world/world.ts';
import type { ScheduledStep } from '../../../simulator/scenario/generate/schedule.ts';
import type { OperationDone } from '../../../simulator/trace/event.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import { toSteps, type Workload } from '../inputs.ts';
import { findWorkingBacklog, listBacklogCopiers } from './backlog.ts';
import { finishRetries } from './outage-script.ts';
import type { Runner } from './runner.ts';
import type { Script, ScriptAction, ScriptRun } from './script.ts';
import { listUsefulWaits, listWorkers, takeRounds, takeTurn } from './workers.ts';

/** A place in the run without faults. */
export interface Interruption {
  readonly before: readonly ScheduledStep[];
  readonly laterInputs: readonly ScheduledStep[];
}

/** The scenario's inputs and a copy of one, each of which is handled before the next arrives. */
export class Traffic {
  readonly workload: Workload;
  readonly inputs: readonly ScheduledStep[];
  /** The pauses in which the code handles an input. */
  readonly waits: readonly number[];
  readonly writers: readonly (readonly [database: string, name: string])[];

  private constructor(
    workload: Workload,
    inputs: readonly ScheduledStep[],
    waits: readonly number[],
    writers: readonly (readonly [database: string, name: string])[],
  ) {
    this.workload = workload;
    this.inputs = inputs;
    this.waits = waits;
    this.writers = writers;
  }

  /** Leaves out the copy unless the code accepts it. */
  static async plan(runner: Runner): Promise<Traffic> {
    const { workload } = runner.plan;
    const inputs = toSteps(workload, workload.inputs);
    const waits = listUsefulWaits((await runner.runShared({ steps: inputs })).run);
    for (const copier of await listBacklogCopiers(runner)) {
      const length = copier.ownCount + 1;
      if (!(await findWorkingBacklog(runner, length, [copier]))) continue;
      const { steps, setup } = copier.toScript(length);
      return new Traffic(workload, steps, waits, setup?.writers ?? []);
    }
    return new Traffic(workload, inputs, waits, []);
  }

  /** Each operation of a module is a step of its own. */
  runBaseline(runner: Runner): Promise<ScriptRun> {
    const script = this.toScript([], (world) => this.#follow(world));
    return runner.runShared(script, 'traffic baseline');
  }

  /** `steps` are those that `follow` yields besides the inputs, the turns and the restarts. */
  toScript(steps: readonly ScheduledStep[], follow: NonNullable<Script['follow']>): Script {
    const { processes, actors } = this.workload.scenario;
    const names = [...processes, ...actors].map(({ name }) => name);
    const turns = processes.flatMap(({ name: run }) => [{ run }, { run, until: 'idle' } as const]);
    const restarts = [...names, ...this.writers.map(([, name]) => name)].map((restart) => ({ restart }));
    return { steps: [...steps, ...this.inputs, ...turns, ...restarts], setup: { writers: this.writers }, follow };
  }

  /** The place before a step of the baseline. */
  interruptAt(baseline: ScriptRun, index: number): Interruption {
    const sentCount = listInputIndexes(baseline).filter((inputIndex) => inputIndex < index).length;
    return {
      before: baseline.taken.slice(0, index).map(({ step }) => step),
      laterInputs: this.inputs.slice(sentCount),
    };
  }

  /** Lets the modules finish their records and requests, and sends the later inputs after the `pauses`. */
  *resume(world: World, { laterInputs }: Interruption, pauses: readonly number[] = []): Generator<ScriptAction> {
    for (const { name: run, module, program } of this.workload.scenario.processes) {
      if (module && world.participant(run).state === 'dead') yield { restart: run };
      if (module && program !== 'poller') yield* finishRetries(world, { run, until: 'idle' });
    }
    if (laterInputs.length === 0) return;
    yield* this.#letWork(world, pauses);
    yield* this.#send(world, laterInputs);
  }

  *#follow(world: World): Generator<ScriptAction> {
    yield* this.#letWork(world, this.waits);
    yield* this.#send(world, this.inputs);
  }

  *#send(world: World, inputs: readonly ScheduledStep[]): Generator<ScriptAction> {
    const isScripted = (step?: ScheduledStep) =>
      step && 'step' in step && this.workload.scriptedSteps.includes(step.step);
    for (const [index, input] of inputs.entries()) {
      yield* 'run' in input ? takeTurn(world, input) : [input];
      // An actor may be in the middle of a transaction.
      if (!isScripted(input) || !isScripted(inputs[index + 1])) yield* this.#letWork(world, this.waits);
    }
  }

  *#letWork(world: World, waits: readonly number[]): Generator<ScriptAction> {
    const { scenario } = this.workload;
    const workers = listWorkers(scenario);
    // A module may go on with a request when a timer fires.
    const endpoints = scenario.processes.filter((spec) => spec.module && !workers.includes(spec));
    const names = [...endpoints, ...workers].map(({ name }) => name);
    yield* takeRounds(world, names);
    for (const wait of waits) {
      yield wait;
      yield* takeRounds(world, names);
    }
  }
}

/** The steps of the baseline that send an input. */
export function listInputIndexes({ taken }: ScriptRun): number[] {
  const isInput = (step: ScheduledStep) => {
    if ('run' in step) return step.request !== undefined;
    return 'step' in step || ('yaml' in step && !step.yaml.startsWith('advance:'));
  };
  return taken.flatMap(({ step }, index) => (isInput(step) ? index : []));
}

/** For each place at which a module sends an operation, the first such step of the baseline. */
export function listFirstOperations({ scenario }: Workload, { taken }: ScriptRun): Map<number, OperationDone> {
  const operations = new Map<number, OperationDone>();
  const sites = new Set<string>();
  for (const [index, { step, events }] of taken.entries()) {
    const [operation] = 'order' in step && !step.request ? eventsOf(events, 'operation') : [];
    const module = scenario.processes.find(({ name }) => name === operation?.actor)?.module;
    const site = JSON.stringify([module?.name, operation?.codeLine ?? operation?.name]);
    if (operation && module && !sites.has(site)) operations.set(index, operation);
    sites.add(site);
  }
  return operations;
}
