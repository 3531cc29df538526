// The fault-free part of a run.

import { disagreement } from '../clean-verdict.js';
import type { Harness } from '../harness/harness.js';
import { startService } from '../harness/start-service.js';
import type { Reference } from '../reference.js';
import type { State } from '../state.js';
import { timing } from '../timing.js';
import type { Turn } from '../turns.js';
import { type Arrival, Goal } from './goal.js';

/** Starts the service, and waits until it reaches the baseline's initial state. */
export async function startLikeCleanRun(harness: Harness, reference: Reference, turn: Turn): Promise<State> {
  await turn.starting(() => startService(harness));
  await reachWithoutFault(new Goal(harness, reference, -1));
  await harness.watchTables();
  return harness.state();
}

/** @throws CannotVerify if the service deviates from the baseline before any fault is injected. */
async function reachWithoutFault(goal: Goal): Promise<void> {
  const { harness, reference, after } = goal;
  // A second group on a topic may get its position a moment after the first.
  const topics = reference.subscriptions.readers.map(({ topic }) => topic);
  const quiet = goal.input < 0 && new Set(topics).size < topics.length ? reference.quietTime : 0;
  if ((await reachPatiently(goal, () => goal.reach(quiet))) !== 'stalled') return;
  const before = goal.input < 0 ? undefined : goal.before.state;
  throw disagreement(reference.judge, { before, expected: after.state, found: await harness.state() });
}

/**
 * Before any fault, a stalled service is assumed to be slow, as on a busy machine. So this waits for the recovery
 * timeout without restarting it.
 */
export async function reachPatiently(
  goal: Goal,
  reach: () => Promise<Arrival>,
  hasFired = () => false,
): Promise<Arrival> {
  const { harness } = goal;
  const mayIdle = harness.service.patience + goal.stall;
  const end = harness.now + harness.service.startTimeout + 2 * mayIdle;
  for (; ; await harness.pause()) {
    const arrival = await reach();
    if (arrival !== 'stalled' || hasFired()) return arrival;
    if (harness.journal.idleFor >= mayIdle || harness.now >= end || harness.crashLoop()) return goal.match();
  }
}

/** Feeds the inputs one at a time. Returns whether the service has committed all records. @throws CannotVerify */
export async function feedInOrder(harness: Harness, reference: Reference, inputs: readonly number[]): Promise<boolean> {
  for (const [at, input] of inputs.entries()) {
    await harness.feed(input);
    const isAsInCleanRun = inputs.slice(0, at + 1).every((each, index) => each === index);
    if (isAsInCleanRun) await reachWithoutFault(new Goal(harness, reference, input));
    else await comeToRest(harness, reference, input, 'for-now');
  }
  return new Goal(harness, reference, inputs.at(-1) ?? -1).lags().length === 0;
}

/**
 * Waits until the service is idle. If the input order differs from the baseline, this is the only sign that an input
 * was handled.
 */
export async function comeToRest(harness: Harness, reference: Reference, input: number, how: 'for-now' | 'for-good') {
  const goal = new Goal(harness, reference, input);
  const quiet =
    how === 'for-good' ? goal.stall : Math.min(goal.stall, 2 * reference.quietTime + goal.after.milliseconds);
  const isBusy = async () => {
    await harness.state();
    return harness.journal.idleFor < (goal.lags().length > 0 ? Math.max(goal.stall, timing.tail) : quiet);
  };
  await harness.waitWhile(isBusy, goal.stall + timing.tail + harness.service.patience);
}
