// The control run of a long backlog sends the same copies, but lets the service keep up with them.

import type { Baseline } from '../../baseline/baseline.ts';
import type { Harness } from '../../harness/harness.ts';
import type { RecordedSideEffect } from '../../harness/journal.ts';
import { NotTested, type NotTestedReason } from '../../model/evidence.ts';
import { firstInputs } from '../../model/inputs.ts';
import type { State } from '../../model/state.ts';
import { watchTimes } from '../../model/timing.ts';
import { ExpectedState } from '../../run/expected-state.ts';
import { sendInOrder } from '../../run/without-fault.ts';
import { repeatCount } from '../../service-file/counter.ts';
import type { Input } from '../../service-file/service.ts';
import { drainTimeout, listCopies, sendCopy } from './copies.ts';

/** The result of each input from the first repeated one to the last, or why there is nothing to compare with. */
export type PacedControl = { readonly steps: readonly PacedStep[] } | { readonly problem: NotTestedReason };

export interface PacedStep {
  readonly input: number;
  readonly state: State;
  readonly sideEffects: readonly RecordedSideEffect[];
}

/** If single copies could take longer than `milliseconds`, they go in groups that are smaller than a usual batch. */
const pacing = { milliseconds: 30_000, maxGroup: 8 };

export async function runPacedControl(harness: Harness, baseline: Baseline): Promise<PacedControl> {
  const isRepeatedByInput = harness.service.input.map((input) => repeatCount(input) > 0);
  const steps: PacedStep[] = [];
  const firstRepeated = isRepeatedByInput.indexOf(true);
  const lastRepeated = isRepeatedByInput.lastIndexOf(true);
  await sendInOrder(harness, baseline, firstInputs(firstRepeated));
  try {
    for (let input = firstRepeated; input <= lastRepeated; input++)
      steps.push(await new PacedSender(new ExpectedState(harness, baseline, input)).run());
    return { steps };
  } catch (error) {
    if (error instanceof NotTested) return { problem: error.reason };
    throw error;
  }
}

class PacedSender {
  readonly expectedState: ExpectedState;
  readonly #sideEffects: RecordedSideEffect[] = [];
  #writtenRows = 0;

  constructor(expectedState: ExpectedState) {
    this.expectedState = expectedState;
  }

  async run(): Promise<PacedStep> {
    const { harness, baseline, input } = this.expectedState;
    const copies = listCopies(this.expectedState);
    harness.journal.drainSideEffects();
    const workBefore = this.#countWork();
    await harness.sendInput(input);
    const stateAfterFirstCopy = await this.#settle(1);
    if (copies.length === 0) return { input, state: stateAfterFirstCopy, sideEffects: this.#sideEffects };
    await this.#sendOtherCopies(copies, this.#countWork() - workBefore);
    const state = await this.#settle(copies.length);
    if (baseline.checker.compare(stateAfterFirstCopy, state).length === 0)
      throw new NotTested({ name: 'copies-ignored', input });
    return { input, state, sideEffects: this.#sideEffects };
  }

  /** A copy is done when it has caused as much work as the earlier ones, so it needs no quiet period. */
  async #sendOtherCopies(copies: readonly Input[], firstWork: number): Promise<void> {
    const { harness, baseline, stallTimeout } = this.expectedState;
    const groupSize = Math.min(pacing.maxGroup, Math.ceil((copies.length * baseline.quietTime) / pacing.milliseconds));
    let workPerCopy = firstWork;
    for (let sentCount = 1; sentCount < copies.length;) {
      const size = Math.min(groupSize, copies.length - sentCount);
      const workBefore = this.#countWork();
      const countPerCopy = () => (this.#countWork() - workBefore) / size;
      for (let offset = 0; offset < size; offset++) await sendCopy(this.expectedState, copies, sentCount + offset);
      sentCount += size;
      const isWorking = () => countPerCopy() < workPerCopy && harness.journal.idleFor < stallTimeout;
      await harness.waitWhile(isWorking, drainTimeout(this.expectedState, size));
      workPerCopy = Math.min(workPerCopy, countPerCopy());
    }
  }

  /** Counts rows, records and calls, because batching changes the number of commits and produce requests. */
  #countWork(): number {
    const { harness, baseline } = this.expectedState;
    const { journal } = harness;
    const sideEffects = journal.drainSideEffects();
    const rows = sideEffects
      .flatMap((effect) => effect.rows)
      .filter(({ table }) => !baseline.idleWrites.includes(table));
    if (rows.length > 0) journal.markActive();
    this.#sideEffects.push(...sideEffects);
    this.#writtenRows += rows.length;
    return this.#writtenRows + journal.kafka.records.length + journal.calls.length;
  }

  async #settle(copyCount: number): Promise<State> {
    const { expectedState } = this;
    const { harness, stallTimeout, input } = expectedState;
    const { journal, service } = harness;
    const quietTime = Math.max(stallTimeout, watchTimes(service).schedule);
    const isBusy = async () => {
      await harness.state();
      this.#countWork();
      return journal.idleFor < quietTime + (expectedState.lags().length > 0 ? service.recoveryTimeout : 0);
    };
    const waitResult = await harness.waitWhile(isBusy, quietTime + drainTimeout(expectedState, copyCount));
    if (waitResult === 'timeout' || expectedState.lags().length > 0)
      throw new NotTested({ name: 'copies-unfinished', input });
    return harness.state();
  }
}
