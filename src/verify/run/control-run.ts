import { beforeFirstInput } from '../model/checkpoint.ts';
import type { LastInput } from '../model/follow-up.ts';
import type { State } from '../model/state.ts';
import { Backlog } from './backlog.ts';
import { ExpectedState } from './expected-state.ts';
import { sendUpTo } from './follow-up.ts';
import type { InstancePool } from './instance-pool.ts';
import type { RunPermit } from './run-queue.ts';
import { computeWaitLimits } from './wait-limits.ts';
import { sendInOrder, waitUntilIdle } from './without-fault.ts';

/** Bounds memory use if the state never stops changing. */
const maxStates = 200;
const pollInterval = 100;

/**
 * Returns the states that the idle service passes through after an input, without faults. After a long wait, a schedule
 * may legitimately end in one of them, for example because a cleanup job ran or an order expired.
 */
export function runIdleControl(
  pool: InstancePool,
  permit: RunPermit,
  { input, followUp = null }: LastInput,
  milliseconds: number,
) {
  const { baseline } = pool;
  const { checker } = baseline;
  return pool.runOnce(permit, async (harness): Promise<State[]> => {
    await sendUpTo(harness, baseline, input, followUp);
    permit.markWaiting();
    const states = new Map<string, State>();
    const deadline = harness.now + milliseconds;
    while (harness.now < deadline) {
      const state = await harness.state();
      if (states.size < maxStates) states.set(checker.fingerprint(state), state);
      await harness.pause(pollInterval);
    }
    return [...states.values()];
  });
}

/** The `inputs` are sent one at a time, and the `backlog` inputs are then queued and released together. */
export interface InputOrder {
  readonly inputs: readonly number[];
  readonly backlog?: readonly number[];
}

/** Returns the fault-free final state for a different order or a subset of the inputs. */
export function runOrderControl(pool: InstancePool, permit: RunPermit, { inputs, backlog }: InputOrder) {
  const { baseline } = pool;
  return pool.runOnce(permit, async (harness): Promise<State> => {
    await sendInOrder(harness, baseline, inputs);
    if (backlog) {
      const limits = computeWaitLimits(
        backlog.map((input) => new ExpectedState(harness, baseline, input)),
        harness.service,
      );
      await new Backlog(harness, baseline, limits).build(backlog, (input) => harness.sendInput(input));
    }
    await waitUntilIdle(harness, baseline, (backlog ?? inputs).at(-1) ?? beforeFirstInput, 'final');
    return harness.state();
  });
}
