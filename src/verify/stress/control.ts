// The control runs of stress schedules send the inputs one at a time, to one instance, without faults.

import { sum } from '../../common/base/sum.ts';
import type { Baseline } from '../baseline/baseline.ts';
import type { Harness } from '../harness/harness.ts';
import type { RecordedSideEffect } from '../harness/journal.ts';
import { firstInputs } from '../model/inputs.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { State } from '../model/state.ts';
import { StressUndecided } from '../model/stress.ts';
import { watchTimes } from '../model/timing.ts';
import { isBusinessEffect } from '../plan/fault-points.ts';
import { ExpectedState } from '../run/expected-state.ts';
import type { RunExecutor } from '../run/run-executor.ts';
import { sendInOrder, waitUntilIdle } from '../run/without-fault.ts';
import { type InputSource, inputKey, type StressInput } from './input-source.ts';

export interface ControlResult {
  readonly state: State;
  readonly sideEffects: readonly RecordedSideEffect[];
  /** The amount of work that each input caused. */
  readonly workPerInput: readonly number[];
  /** How many SQL errors the service got for each input. */
  readonly errorsPerInput: readonly number[];
}

/** Runs each order once. A run throws `StressUndecided` if the service does not finish the inputs. */
export class StressControls {
  private readonly executor: RunExecutor;
  private readonly inputs: InputSource;
  readonly #runs = new Map<string, Promise<ControlResult>>();

  constructor(executor: RunExecutor, inputs: InputSource) {
    this.executor = executor;
    this.inputs = inputs;
  }

  has(order: readonly StressInput[]): boolean {
    return this.#runs.has(order.map(inputKey).join());
  }

  run(order: readonly StressInput[]): Promise<ControlResult> {
    const key = order.map(inputKey).join();
    const run = this.#runs.get(key) ?? this.#start(order);
    run.catch(() => {});
    this.#runs.set(key, run);
    return run;
  }

  #start(order: readonly StressInput[]): Promise<ControlResult> {
    const { queue, pool, baseline } = this.executor;
    return queue.withPermit('first', (permit) =>
      pool.runOnce(permit, async (harness) => {
        permit.markWaiting();
        await sendInOrder(harness, baseline, this.inputs.prelude);
        return sendPaced(harness, baseline, order);
      }),
    );
  }

  /** Whether a second round of copies does new work, without errors that the first round does not cause. */
  async doCopiesWork(): Promise<boolean> {
    if (this.inputs.maxRounds < 2) return false;
    const firstRound = this.inputs.round(1);
    try {
      const { workPerInput, errorsPerInput } = await this.run([...firstRound, ...this.inputs.round(2)]);
      const hasNewErrors =
        sum(errorsPerInput.slice(firstRound.length)) > sum(errorsPerInput.slice(0, firstRound.length));
      return sum(workPerInput.slice(firstRound.length)) > 0 && !hasNewErrors;
    } catch (error) {
      if (error instanceof StressUndecided || error instanceof CannotVerify) return false;
      throw error;
    }
  }

  /**
   * Whether the service ignores the marker that commits a transaction. Some clients deliver it as a record, which is no
   * bug for a service whose producers use no transactions.
   */
  async ignoresMarkers(): Promise<boolean> {
    const { queue, pool, baseline } = this.executor;
    const { input: inputs } = baseline.resources.service;
    const index = inputs.findIndex(({ kind }) => kind === 'send');
    const record = inputs[index];
    if (record?.kind !== 'send') return true;
    const sendInTransaction = async (harness: Harness) => {
      await sendInOrder(harness, baseline, firstInputs(index));
      await harness.client.produceTogether([record], async () => {});
      harness.journal.markActive();
      await waitUntilIdle(harness, baseline, index, 'between-inputs');
      const expected = new ExpectedState(harness, baseline, index).after.state;
      const differences = baseline.checker.compare(expected, await harness.state());
      return harness.journal.exits.length === 0 && differences.every(({ kind }) => kind !== 'extra');
    };
    return queue
      .withPermit('first', (permit) => pool.runOnce(permit, sendInTransaction))
      .catch((error: unknown) => {
        if (error instanceof CannotVerify) return false;
        throw error;
      });
  }

  async close(): Promise<void> {
    await Promise.allSettled(this.#runs.values());
  }
}

/** Counts rows, produce requests and calls. */
function countWork(sideEffects: readonly RecordedSideEffect[], { idleWrites }: Baseline): number {
  const sizes = sideEffects.map(({ effect, rows }) =>
    effect.kind === 'commit'
      ? rows.filter(({ table }) => !idleWrites.includes(table)).length
      : Number(isBusinessEffect(effect)),
  );
  return sum(sizes);
}

/** An input is done when it has caused as much work as in the baseline, so it usually needs no quiet period. */
async function sendPaced(harness: Harness, baseline: Baseline, order: readonly StressInput[]): Promise<ControlResult> {
  const { journal, service } = harness;
  const sideEffects: RecordedSideEffect[] = [];
  const workPerInput: number[] = [];
  const errorsPerInput: number[] = [];
  journal.drainSideEffects();
  for (const { source, round, content } of order) {
    const expectedState = new ExpectedState(harness, baseline, source);
    const baselineWork = countWork(expectedState.after.sideEffects, baseline);
    const errorsBefore = journal.sqlErrors;
    let workDone = 0;
    const isWorking = () => {
      const newEffects = journal.drainSideEffects();
      sideEffects.push(...newEffects);
      if (countWork(newEffects, baseline) > 0) journal.markActive();
      workDone += countWork(newEffects, baseline);
      return (workDone < baselineWork || baselineWork === 0) && journal.idleFor < expectedState.processingTime;
    };
    const reply = await harness.sendCopy({ index: source, isRepeat: false, copy: round }, content);
    if (reply && (reply.status === null || reply.status >= 500)) throw new StressUndecided('stress-control-unfinished');
    await harness.waitWhile(isWorking, 2 * expectedState.stallTimeout);
    workPerInput.push(workDone);
    errorsPerInput.push(journal.sqlErrors - errorsBefore);
  }
  const lastExpectedState = new ExpectedState(harness, baseline, service.input.length - 1);
  const quietTime = Math.max(lastExpectedState.stallTimeout, watchTimes(service).schedule);
  const lagTime = Math.max(quietTime, watchTimes(service).baseline);
  const isBusy = async () => {
    await harness.state();
    return journal.idleFor < (lastExpectedState.lags().length > 0 ? lagTime : quietTime);
  };
  const waitResult = await harness.waitWhile(isBusy, 2 * lagTime + service.recoveryTimeout);
  if (waitResult === 'timeout' || lastExpectedState.lags().length > 0 || journal.exits.length > 0)
    throw new StressUndecided('stress-control-unfinished');
  return {
    state: await harness.state(),
    sideEffects: [...sideEffects, ...journal.drainSideEffects()],
    workPerInput,
    errorsPerInput,
  };
}
