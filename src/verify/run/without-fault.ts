// The fault-free part of a run.

import type { Baseline } from '../baseline/baseline.ts';
import { baselineMismatchError } from '../baseline/baseline-checks.ts';
import type { Harness } from '../harness/harness.ts';
import { startService } from '../harness/start-service.ts';
import { beforeFirstInput } from '../model/checkpoint.ts';
import type { State } from '../model/state.ts';
import { timing } from '../model/timing.ts';
import { ExpectedState, type StateMatch } from './expected-state.ts';
import type { RunPermit } from './run-queue.ts';

/** Starts the service, and waits until it reaches the baseline's initial state. */
export async function startInBaselineState(harness: Harness, baseline: Baseline, permit: RunPermit): Promise<State> {
  await permit.starting(() => startService(harness));
  await reachWithoutFault(new ExpectedState(harness, baseline, beforeFirstInput));
  await harness.watchTables();
  return harness.state();
}

/** @throws CannotVerify if the service deviates from the baseline before any fault is injected. */
async function reachWithoutFault(expectedState: ExpectedState): Promise<void> {
  const { harness, baseline, after } = expectedState;
  // A second group on a topic may get its position a moment after the first.
  const topics = baseline.subscriptions.readers.map(({ topic }) => topic);
  const hasSharedTopic = new Set(topics).size < topics.length;
  const isBeforeFirstInput = expectedState.input < 0;
  const quietTime = isBeforeFirstInput && hasSharedTopic ? baseline.quietTime : 0;
  if ((await reachWithRecoveryTimeout(expectedState, () => expectedState.reach(quietTime))) !== 'stalled') return;
  const before = isBeforeFirstInput ? undefined : expectedState.before.state;
  throw baselineMismatchError(baseline.checker, { before, expected: after.state, found: await harness.state() });
}

/**
 * Before any fault, a stalled service is assumed to be slow, as on a busy machine. So this waits for the recovery
 * timeout without restarting it.
 */
export async function reachWithRecoveryTimeout(
  expectedState: ExpectedState,
  reach: () => Promise<StateMatch>,
  hasFired = () => false,
): Promise<StateMatch> {
  const { harness } = expectedState;
  const maxIdleTime = harness.service.recoveryTimeout + expectedState.stallTimeout;
  const deadline = harness.now + harness.service.startTimeout + 2 * maxIdleTime;
  for (; ; await harness.pause()) {
    const stateMatch = await reach();
    if (stateMatch !== 'stalled' || hasFired()) return stateMatch;
    if (harness.journal.idleFor >= maxIdleTime || harness.now >= deadline || harness.detectCrashLoop())
      return expectedState.match();
  }
}

/** Sends the inputs one at a time. Returns whether the service committed all offsets. @throws CannotVerify */
export async function sendInOrder(harness: Harness, baseline: Baseline, inputs: readonly number[]): Promise<boolean> {
  for (const [position, input] of inputs.entries()) {
    await harness.sendInput(input);
    const isBaselineOrder = inputs.slice(0, position + 1).every((item, index) => item === index);
    if (isBaselineOrder) await reachWithoutFault(new ExpectedState(harness, baseline, input));
    else await waitUntilIdle(harness, baseline, input, 'between-inputs');
  }
  return new ExpectedState(harness, baseline, inputs.at(-1) ?? beforeFirstInput).lags().length === 0;
}

/**
 * Waits until the service is idle. If the input order differs from the baseline, this is the only sign that an input
 * was handled.
 */
export async function waitUntilIdle(
  harness: Harness,
  baseline: Baseline,
  input: number,
  stage: 'between-inputs' | 'final',
) {
  const expectedState = new ExpectedState(harness, baseline, input);
  const quietTime =
    stage === 'final'
      ? expectedState.stallTimeout
      : Math.min(expectedState.stallTimeout, 2 * baseline.quietTime + expectedState.after.milliseconds);
  const isBusy = async () => {
    await harness.state();
    return (
      harness.journal.idleFor <
      (expectedState.lags().length > 0 ? Math.max(expectedState.stallTimeout, timing.tail) : quietTime)
    );
  };
  await harness.waitWhile(isBusy, expectedState.stallTimeout + timing.tail + harness.service.recoveryTimeout);
}
