import type { Baseline } from '../baseline/baseline.ts';
import { type PacedControl, runPacedControl } from '../kinds/long-backlog/paced-control.ts';
import { type AgedColumns, columnNames } from '../model/aging.ts';
import type { FollowUp, FollowUpPlace, LastInput } from '../model/follow-up.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { State } from '../model/state.ts';
import { timing } from '../model/timing.ts';
import { deriveInput } from '../plan/follow-up-inputs.ts';
import { runAgedControl } from './aging/aged-control.ts';
import { type InputOrder, runIdleControl, runOrderControl } from './control-run.ts';
import { recordFollowUp } from './follow-up.ts';
import type { InstancePool } from './instance-pool.ts';
import type { Priority, RunQueue } from './run-queue.ts';

const lastInputKey = ({ input, followUp }: LastInput): string => `${input} ${followUp?.source}`;
const placeKey = ({ source, after }: FollowUpPlace): string => `follow-up ${source} ${after}`;

/**
 * Caches control runs: additional fault-free runs that a differing state is compared with. Each runs once, on first
 * use.
 */
export class ControlRuns {
  readonly baseline: Baseline;
  readonly queue: RunQueue;
  readonly pool: InstancePool;
  pacedControl: PacedControl | null = null;
  readonly #runs = new Map<string, Promise<unknown>>();
  readonly #finalStates = new Map<string, State>();

  constructor(baseline: Baseline, queue: RunQueue, pool: InstancePool) {
    this.baseline = baseline;
    this.queue = queue;
    this.pool = pool;
  }

  /**
   * Returns the states that the idle service passes through after the input. With `isLong`, the run waits for the full
   * recovery timeout.
   */
  idleStatesAfter(last: LastInput, { isLong }: { isLong: boolean }): Promise<State[]> {
    const { baseline, pool } = this;
    const { recoveryTimeout } = baseline.resources.service;
    const milliseconds = (isLong ? recoveryTimeout : 0) + Math.min(recoveryTimeout, timing.tail);
    return this.#runCached(`${lastInputKey(last)} ${isLong}`, () =>
      this.queue.withPermit('first', (permit) => runIdleControl(pool, permit, last, milliseconds)),
    );
  }

  /** Whether aging these columns after the input changes the result even without a fault. */
  isChangedByAging(last: LastInput, aged: AgedColumns): Promise<boolean> {
    return this.#runCached(`${lastInputKey(last)} aged ${columnNames(aged.columns)}`, () =>
      this.queue.withPermit('first', (permit) => runAgedControl(this.pool, permit, last, aged)),
    );
  }

  run(order: InputOrder, priority: Priority = 'first'): Promise<State> {
    const key = JSON.stringify(order);
    return this.#runCached(key, async () => {
      const finalState = await this.queue.withPermit(priority, (permit) => runOrderControl(this.pool, permit, order));
      this.#finalStates.set(key, finalState);
      return finalState;
    });
  }

  /** Runs the control of a long backlog, and sets `pacedControl`. */
  async runPaced(priority: Priority): Promise<void> {
    const { queue, pool, baseline } = this;
    this.pacedControl = await this.#runCached('paced', () =>
      queue.withPermit(priority, (permit) => pool.runOnce(permit, (harness) => runPacedControl(harness, baseline))),
    );
  }

  /**
   * Returns the derived input for this place, or null if it does not work without faults. A run that awaits it must be
   * queued after the first call, or it could hold the only permit.
   */
  followUpAt(place: FollowUpPlace): Promise<FollowUp | null> {
    const { queue, pool, baseline } = this;
    return this.#runCached(placeKey(place), async () => {
      if (!deriveInput(baseline, place.source)) return null;
      try {
        return await queue.withPermit('first', (permit) =>
          pool.runOnce(permit, (harness) => recordFollowUp(harness, baseline, place)),
        );
      } catch (error) {
        if (error instanceof CannotVerify) return null;
        throw error;
      }
    });
  }

  /** Stops using a derived input whose result varies even without faults. */
  discardFollowUp(place: FollowUpPlace): void {
    this.#runs.set(placeKey(place), Promise.resolve(null));
  }

  finalStateFor(order: InputOrder): State | undefined {
    return this.#finalStates.get(JSON.stringify(order));
  }

  async close(): Promise<void> {
    await Promise.allSettled(this.#runs.values());
  }

  #runCached<Result>(key: string, startRun: () => Promise<Result>): Promise<Result> {
    const run = (this.#runs.get(key) as Promise<Result> | undefined) ?? startRun();
    this.#runs.set(key, run);
    return run;
  }
}
