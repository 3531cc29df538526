// Inputs pile up before any poller or consumer runs. The backlog is longer than the batch of the student's poller, which
// is measured from the rows that its statements return.

import { present } from '../../../common/base/assert.js';
import { limits } from '../../../common/base/limits.js';
import { parseRowCount } from '../../../common/model/sql.js';
import type { DatabaseServer } from '../../../servers/postgres/database.js';
import { ExpectationChecker } from '../../engine/expectations/expectation-checker.js';
import { FaultPlan } from '../../engine/operations/fault-plan.js';
import type { Process } from '../../engine/participants/process.js';
import { Recorder } from '../../engine/recorder.js';
import type { Run } from '../../engine/run.js';
import { StepRunner } from '../../engine/step-runner.js';
import { runUnits } from '../../engine/steps/run-process.js';
import { World } from '../../engine/world/world.js';
import { listProcessInstructions } from '../../programs/inline/programs.js';
import type { FixChallenge } from '../../scenario/challenge.js';
import { type FirstInput, findFirstInput } from '../../scenario/first-input.js';
import type { BaseScenario } from '../../scenario/generate/scenario-yaml.js';
import type { ScheduledStep } from '../../scenario/generate/schedule.js';
import type { TraceEvent } from '../../trace/event.js';
import { eventsOf } from '../../trace/steps.js';
import { buildBulkStatement } from './bulk-requests.js';
import { copyInput } from './copy-input.js';
import { loadScript, runScript, type SingleRun, writeScript } from './single-run.js';

const { inputs: minInputs, batchRows: maxBatchRows } = limits.backlog;

const describeBacklog = (count: number) => ({
  en: `This run began with a backlog of ${count} events.`,
  ru: `В этом прогоне сначала накопилась очередь (событий: ${count}).`,
});

export class Backlog {
  readonly #input: FirstInput;
  readonly #pollers: readonly string[];
  readonly #runs = new Map<number, SingleRun>();

  constructor(
    readonly base: BaseScenario,
    readonly challenge: FixChallenge,
    pollers: readonly string[],
    readonly server: DatabaseServer,
    /** Called between steps. False stops the measurement. */
    readonly shouldContinue: () => Promise<boolean>,
  ) {
    this.#input = present(findFirstInput(base.scenario), 'input');
    this.#pollers = pollers;
  }

  runShort(): Promise<SingleRun> {
    return this.run(minInputs);
  }

  /** Runs a backlog that is longer than the poller's batch, unless `shortRun` was one. */
  async *runLongIfBatched(shortRun: Run): AsyncGenerator<SingleRun> {
    if (!this.#listRowCounts(shortRun.trace).some((count) => count >= minInputs)) return;
    const batch = await this.#measureBatch(shortRun);
    if (batch >= minInputs) yield await this.run(batch + 1);
  }

  /** Each length runs only once. */
  async run(count: number): Promise<SingleRun> {
    const singleRun = this.#runs.get(count) ?? {
      ...(await runScript(this.base, this.listInputs(count), this.server)),
      situation: [describeBacklog(count)],
      faults: 0,
    };
    this.#runs.set(count, singleRun);
    return singleRun;
  }

  /** Stores more inputs than the largest batch, and polls until the first send. Returns 0 if no statement is limited. */
  async #measureBatch(shortRun: Run): Promise<number> {
    const world = (await this.#storeInBulk(shortRun)) ?? (await this.#storeOneByOne());
    if (!world) return 0;
    const { recorder } = world;
    const processes = [...world.processes.values()];
    if (!('request' in this.#input))
      for (const consumer of processes.filter(({ group }) => group)) await runUnits(consumer, new FaultPlan([]));
    for (const poller of processes.filter(({ name }) => this.#pollers.includes(name)))
      await pollUntilSend(poller, world);
    return this.#listRowCounts(recorder.events).reduce(
      (max, count) => (count <= maxBatchRows ? Math.max(max, count) : max),
      0,
    );
  }

  /** Returns null if the shortcut does not work for this code. */
  async #storeInBulk({ trace }: Run): Promise<World | null> {
    const { actor } = this.#input;
    const statement = 'request' in this.#input && buildBulkStatement(trace, actor, maxBatchRows + 1);
    if (!statement) return null;
    const world = await this.#createWorld(1);
    const database = present(world.participant(actor).databases.get(''), 'database');
    const session = database.session('backlog');
    const { answer, changes } = await session.execute(statement);
    await session.close();
    world.recorder.emit({ kind: 'rows-committed', database: database.name, changes });
    return answer.kind === 'done' ? world : null;
  }

  /** Returns null if the attack was stopped. */
  async #storeOneByOne(): Promise<World | null> {
    const world = await this.#createWorld(maxBatchRows + 1);
    const runner = new StepRunner(world, new ExpectationChecker(world.recorder));
    for (const step of world.options.branch.steps) {
      if (!(await this.shouldContinue())) return null;
      await runner.run(step);
    }
    return world;
  }

  /** The world checks no invariant. */
  #createWorld(inputCount: number): Promise<World> {
    const { scenario, branch } = loadScript(writeScript(this.base, this.listInputs(inputCount)));
    return World.create({
      scenario,
      branch: { ...branch, customInvariants: [] },
      variant: undefined,
      server: this.server,
      recorder: new Recorder(),
    });
  }

  #listRowCounts(trace: readonly TraceEvent[]): number[] {
    return eventsOf(trace, 'operation').flatMap(({ actor, result }) =>
      this.#pollers.includes(actor) && result?.kind === 'sql' ? (parseRowCount(result.tag) ?? []) : [],
    );
  }

  listInputs(count: number): ScheduledStep[] {
    return Array.from({ length: count }, (_, index) => copyInput(this.#input, this.challenge.backlog ?? {}, index + 1));
  }
}

/** An external call stands for the send of a poller that has none. It may read only the rows that have reached some age. */
async function pollUntilSend(poller: Process, world: World): Promise<void> {
  const { firstStepMilliseconds, milliseconds } = limits.recovery;
  const sends = listProcessInstructions(poller.spec).some(({ kind }) => kind === 'send');
  const operation = sends || poller.spec.module ? 'produce' : 'effect';
  for (let step: number = firstStepMilliseconds; step < milliseconds && poller.state === 'ready'; step *= 2) {
    poller.keepPolling();
    if ((await poller.runUnit(new FaultPlan([]), { operation, occurrence: 1 })) === 'paused') return;
    await world.advance(step);
  }
}
