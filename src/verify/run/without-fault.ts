// The fault-free part of a run.

import type { Baseline } from '../baseline/baseline.js';
import { baselineMismatchError } from '../baseline/baseline-checks.js';
import type { Harness } from '../harness/harness.js';
import { startService } from '../harness/start-service.js';
import { beforeFirstInput } from '../model/checkpoint.js';
import type { State } from '../model/state.js';
import { timing } from '../model/timing.js';
import { Goal, type GoalResult } from './goal.js';
import type { RunPermit } from './run-queue.js';

/** Starts the service, and waits until it reaches the baseline's initial state. */
export async function startInBaselineState(harness: Harness, baseline: Baseline, permit: RunPermit): Promise<State> {
  await permit.starting(() => startService(harness));
  await reachWithoutFault(new Goal(harness, baseline, beforeFirstInput));
  await harness.watchTables();
  return harness.state();
}

/** @throws CannotVerify if the service deviates from the baseline before any fault is injected. */
async function reachWithoutFault(goal: Goal): Promise<void> {
  const { harness, baseline, after } = goal;
  // A second group on a topic may get its position a moment after the first.
  const topics = baseline.subscriptions.readers.map(({ topic }) => topic);
  const hasSharedTopic = new Set(topics).size < topics.length;
  const isBeforeFirstInput = goal.input < 0;
  const quietTime = isBeforeFirstInput && hasSharedTopic ? baseline.quietTime : 0;
  if ((await reachWithRecoveryTimeout(goal, () => goal.reach(quietTime))) !== 'stalled') return;
  const before = isBeforeFirstInput ? undefined : goal.before.state;
  throw baselineMismatchError(baseline.checker, { before, expected: after.state, found: await harness.state() });
}

/**
 * Before any fault, a stalled service is assumed to be slow, as on a busy machine. So this waits for the recovery
 * timeout without restarting it.
 */
export async function reachWithRecoveryTimeout(
  goal: Goal,
  reach: () => Promise<GoalResult>,
  hasFired = () => false,
): Promise<GoalResult> {
  const { harness } = goal;
  const maxIdleTime = harness.service.recoveryTimeout + goal.stallTimeout;
  const deadline = harness.now + harness.service.startTimeout + 2 * maxIdleTime;
  for (; ; await harness.pause()) {
    const goalResult = await reach();
    if (goalResult !== 'stalled' || hasFired()) return goalResult;
    if (harness.journal.idleFor >= maxIdleTime || harness.now >= deadline || harness.detectCrashLoop())
      return goal.match();
  }
}

/** Sends the inputs one at a time. Returns whether the service committed all offsets. @throws CannotVerify */
export async function feedInOrder(harness: Harness, baseline: Baseline, inputs: readonly number[]): Promise<boolean> {
  for (const [position, input] of inputs.entries()) {
    await harness.feed(input);
    const isBaselineOrder = inputs.slice(0, position + 1).every((item, index) => item === index);
    if (isBaselineOrder) await reachWithoutFault(new Goal(harness, baseline, input));
    else await waitUntilIdle(harness, baseline, input, 'between-inputs');
  }
  return new Goal(harness, baseline, inputs.at(-1) ?? beforeFirstInput).lags().length === 0;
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
  const goal = new Goal(harness, baseline, input);
  const quietTime =
    stage === 'final'
      ? goal.stallTimeout
      : Math.min(goal.stallTimeout, 2 * baseline.quietTime + goal.after.milliseconds);
  const isBusy = async () => {
    await harness.state();
    return harness.journal.idleFor < (goal.lags().length > 0 ? Math.max(goal.stallTimeout, timing.tail) : quietTime);
  };
  await harness.waitWhile(isBusy, goal.stallTimeout + timing.tail + harness.service.recoveryTimeout);
}
