// Starting a JVM takes longer than a whole schedule, so an instance that passed one schedule is reused for the next.

import type { Baseline } from '../baseline/baseline.ts';
import type { RowSnapshot } from '../database/row-snapshot.ts';
import { Harness } from '../harness/harness.ts';
import type { SharedResources } from '../harness/servers.ts';
import { beforeFirstInput } from '../model/checkpoint.ts';
import type { PipelineOptions } from '../model/result.ts';
import type { State } from '../model/state.ts';
import { timing } from '../model/timing.ts';
import { hasNoExternalState } from '../service-file/external-state.ts';
import { ExpectedState, NeedsFreshStart, succeeded } from './expected-state.ts';
import type { RunPermit } from './run-queue.ts';
import { startInBaselineState } from './without-fault.ts';

interface PooledInstance {
  readonly harness: Harness;
  /** The table contents before the instance's first input. */
  readonly rows: readonly RowSnapshot[];
  readonly hadCommitted: (group: string, topic: string) => boolean;
  /** Whether a protected file differs from what it was before the first input. Files cannot be reset. */
  hasChangedFiles(): boolean;
}

/** A task to run on an instance that is in the baseline's initial state. */
export interface InstanceTask<Result> {
  run(harness: Harness, start: State): Promise<Result>;
  /**
   * Whether the result is an unqualified pass. Only then is a reused instance's result trusted, or an instance kept for
   * reuse.
   */
  isPlainPass(result: Result): boolean;
}

/** Reuse stops when the failed reuses exceed the successful ones by more than this. */
const maxFailedReuses = 6;

/**
 * Whether instances may be reused. A reused instance has higher sequence values and offsets, so the shifted baseline
 * run must have matched the first. External state cannot be reset, and a replication slot would publish the restored
 * rows.
 */
export function mayReuse(
  { resources, runs, mayShift, subscriptions }: Baseline,
  reuse: PipelineOptions['reuse'],
): boolean {
  const isSlow = runs.every(({ startMilliseconds }) => startMilliseconds >= timing.slowStart);
  const isWanted = reuse === undefined ? isSlow : reuse;
  const canReset = hasNoExternalState(resources.service) && subscriptions.slots.length === 0;
  return isWanted && mayShift && canReset && resources.realKafka === null;
}

/** Provides service instances, reusing an idle one if possible and otherwise starting a new one. */
export class InstancePool {
  readonly baseline: Baseline;
  isReuseEnabled: boolean;
  /** How many runs passed on a reused instance. */
  reuseCount = 0;
  #failedReuses = 0;
  readonly #idleInstances: PooledInstance[] = [];
  /**
   * Whether a reset instance handles all inputs again as in the baseline. A service that deduplicates in memory would
   * skip them.
   */
  #isResettable: Promise<boolean> | null = null;

  constructor(baseline: Baseline, isReuseEnabled: boolean) {
    this.baseline = baseline;
    this.isReuseEnabled = isReuseEnabled;
  }

  /**
   * Runs a task on an instance. Passing `freshResources` forces a new one. If `freshResources` is not the baseline's resources object,
   * the instance can be aborted separately and is not kept.
   */
  async runTask<Result>(
    permit: RunPermit,
    task: InstanceTask<Result>,
    freshResources: SharedResources | null,
  ): Promise<Result> {
    const pooled = freshResources ? undefined : this.#idleInstances.shift();
    const result = pooled && (await this.#runOnReused(pooled, permit, task));
    if (result) return result.value;
    // With fixed ports, only one instance can exist at a time.
    if (permit.isExclusive) await this.close();
    const { resources, checker, subscriptions } = this.baseline;
    const harness = new Harness(freshResources ?? resources, checker, subscriptions);
    let instanceToKeep: PooledInstance | null = null;
    try {
      return await harness.run(async () => {
        await harness.open();
        const startState = await startInBaselineState(harness, this.baseline, permit);
        const reusable =
          this.isReuseEnabled && harness.resources === resources ? await captureStartState(harness) : null;
        const value = await task.run(harness, startState);
        if (task.isPlainPass(value)) instanceToKeep = reusable;
        return value;
      });
    } finally {
      await (instanceToKeep ? this.#returnToPool(instanceToKeep) : harness.close());
    }
  }

  /** Runs a task on a fresh instance and then discards it. Used for control runs. */
  runOnce<Result>(permit: RunPermit, run: InstanceTask<Result>['run']): Promise<Result> {
    return this.runTask(permit, { run, isPlainPass: () => false }, this.baseline.resources);
  }

  async close(): Promise<void> {
    await Promise.all(this.#idleInstances.splice(0).map(({ harness }) => harness.close()));
  }

  async #returnToPool(pooled: PooledInstance): Promise<void> {
    if (this.isReuseEnabled && !pooled.harness.resources.signal.aborted && !pooled.hasChangedFiles())
      this.#idleInstances.push(pooled);
    else await pooled.harness.close();
  }

  /**
   * Runs the task on a reused instance. Returns null unless it passes outright: a real problem will recur on a fresh
   * instance.
   */
  async #runOnReused<Result>(
    pooled: PooledInstance,
    permit: RunPermit,
    task: InstanceTask<Result>,
  ): Promise<{ value: Result } | null> {
    // A reused instance needs no startup, so let another schedule start.
    await permit.starting(async () => {});
    this.#isResettable ??= this.#checkResettable(pooled).catch(() => false);
    const run = async () => ({ value: await task.run(pooled.harness, await this.#reset(pooled)) });
    const result = (await this.#isResettable) ? await run().catch(() => null) : null;
    if (result && task.isPlainPass(result.value)) {
      this.reuseCount++;
      await this.#returnToPool(pooled);
      return result;
    }
    const isResettable = await this.#isResettable;
    if (isResettable) this.#failedReuses++;
    if (!isResettable || this.#failedReuses > maxFailedReuses + this.reuseCount) this.isReuseEnabled = false;
    await Promise.all([pooled.harness.close(), this.isReuseEnabled ? null : this.close()]);
    return null;
  }

  async #checkResettable(pooled: PooledInstance): Promise<boolean> {
    const { harness } = pooled;
    await this.#reset(pooled);
    for (const input of harness.service.input.keys()) {
      const expectedState = new ExpectedState(harness, this.baseline, input);
      if (!succeeded(await harness.sendInput(input), expectedState)) return false;
      await expectedState.reach(input === harness.service.input.length - 1 ? this.baseline.quietTime : 0);
    }
    return true;
  }

  /**
   * Resets the instance to its initial state. A group that started without committed offsets loses them, so that a kill
   * still reveals where it starts reading.
   * @throws NeedsFreshStart
   */
  async #reset({ harness, rows, hadCommitted, hasChangedFiles }: PooledInstance): Promise<State> {
    const { journal, servers } = harness;
    const start = new ExpectedState(harness, this.baseline, beforeFirstInput);
    harness.isReused = true;
    if (harness.second) await harness.instances.stopSecond();
    await harness.waitWhile(async () => (await harness.readinessProblem()) !== null, start.stallTimeout);
    if (hasChangedFiles()) throw new NeedsFreshStart();
    const isPending = journal.kafka.hasOpenTransaction || journal.kafka.lags().some(({ isFetched }) => !isFetched);
    if (isPending || (await servers.database?.restoreRows(rows)) === false) throw new NeedsFreshStart();
    servers.reset(hadCommitted);
    harness.sessionExpiry.reset();
    journal.clear();
    harness.client.clearSaved();
    await start.reach(0);
    return harness.state();
  }
}

async function captureStartState(harness: Harness): Promise<PooledInstance | null> {
  const { kafka } = harness.journal;
  const rows = harness.servers.database ? await harness.servers.database.snapshotRows() : [];
  const committedSubscriptions = kafka.readers().filter(({ group, topic }) => kafka.hasCommitted(group, topic));
  const hadCommitted = (group: string, topic: string) =>
    committedSubscriptions.some((subscription) => subscription.group === group && subscription.topic === topic);
  const { files } = harness.first.instance;
  const fingerprint = files?.fingerprint();
  const hasChangedFiles = () => files?.fingerprint() !== fingerprint;
  return rows && { harness, rows, hadCommitted, hasChangedFiles };
}
