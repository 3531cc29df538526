import type { Ground } from '../bed/servers.js';
import { TestBed } from '../bed/test-bed.js';
import type { Reference } from '../reference.js';
import type { State } from '../state.js';
import type { Turn } from '../turns.js';
import { Goal } from './goal.js';
import { reachWithoutFault, startLikeCleanRun } from './play-schedule.js';

/** A service that never stops changing would fill the memory. */
const mostStates = 200;

/**
 * The states that the service goes through without any fault, if it is left alone after an input. A schedule that has
 * waited may be in one of them: a clean-up has run, or an order has expired.
 */
export function playControl(ground: Ground, reference: Reference, turn: Turn, input: number, milliseconds: number) {
  const { judge, habits } = reference;
  return TestBed.with(ground, judge, habits, async (bed): Promise<State[]> => {
    await startLikeCleanRun(bed, reference, turn);
    for (let index = 0; index <= input; index++) {
      await bed.feed(index);
      await reachWithoutFault(new Goal(bed, reference, index));
    }
    turn.rest();
    const states = new Map<string, State>();
    for (const end = performance.now() + milliseconds; performance.now() < end; await bed.pause(100)) {
      const state = await bed.state();
      if (states.size < mostStates) states.set(judge.fingerprint(state), state);
    }
    return [...states.values()];
  });
}
