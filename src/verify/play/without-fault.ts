// How a play goes until its fault.

import { startService } from '../bed/start-service.js';
import type { TestBed } from '../bed/test-bed.js';
import { disagreement } from '../clean-verdict.js';
import type { Reference } from '../reference.js';
import type { State } from '../state.js';
import { timing } from '../timing.js';
import type { Turn } from '../turns.js';
import { type Arrival, Goal } from './goal.js';

/** Starts the service, and waits until it is where the clean run began. */
export async function startLikeCleanRun(bed: TestBed, reference: Reference, turn: Turn): Promise<State> {
  await turn.starting(() => startService(bed));
  await reachWithoutFault(new Goal(bed, reference, -1));
  await bed.watchTables();
  return bed.state();
}

/** @throws CannotVerify if the service, without any fault so far, does not do what it did in the clean run. */
async function reachWithoutFault(goal: Goal): Promise<void> {
  const { bed, reference, after } = goal;
  // A second group on a topic may get its position a moment after the first.
  const topics = reference.habits.readers.map(({ topic }) => topic);
  const quiet = goal.input < 0 && new Set(topics).size < topics.length ? reference.pace : 0;
  if ((await reachPatiently(goal, () => goal.reach(quiet))) !== 'stalled') return;
  const before = goal.input < 0 ? undefined : goal.before.state;
  throw disagreement(reference.judge, { before, expected: after.state, found: await bed.state() });
}

/** Until a fault has fired, a service that stalls is only slow, as on a busy machine. So it gets the patience at once. */
export async function reachPatiently(
  goal: Goal,
  reach: () => Promise<Arrival>,
  hasFired = () => false,
): Promise<Arrival> {
  const { bed } = goal;
  const mayIdle = bed.service.patience + goal.stall;
  const end = bed.now + bed.service.startTimeout + 2 * mayIdle;
  for (; ; await bed.pause()) {
    const arrival = await reach();
    if (arrival !== 'stalled' || hasFired()) return arrival;
    if (bed.journal.idleFor >= mayIdle || bed.now >= end || bed.crashLoop()) return goal.match();
  }
}

/** One at a time. Returns whether the service has committed all records. @throws CannotVerify */
export async function feedInOrder(bed: TestBed, reference: Reference, inputs: readonly number[]): Promise<boolean> {
  for (const [at, input] of inputs.entries()) {
    await bed.feed(input);
    const isAsInCleanRun = inputs.slice(0, at + 1).every((each, index) => each === index);
    if (isAsInCleanRun) await reachWithoutFault(new Goal(bed, reference, input));
    else await comeToRest(bed, reference, input, 'for-now');
  }
  return new Goal(bed, reference, inputs.at(-1) ?? -1).lags().length === 0;
}

/** In an order that the clean run has not played, only silence tells that an input is handled. */
export async function comeToRest(bed: TestBed, reference: Reference, input: number, how: 'for-now' | 'for-good') {
  const goal = new Goal(bed, reference, input);
  const quiet = how === 'for-good' ? goal.stall : Math.min(goal.stall, 2 * reference.pace + goal.after.milliseconds);
  const isBusy = async () => {
    await bed.state();
    return bed.journal.idleFor < (goal.lags().length > 0 ? Math.max(goal.stall, timing.tail) : quiet);
  };
  await bed.waitWhile(isBusy, goal.stall + timing.tail + bed.service.patience);
}
