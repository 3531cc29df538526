import type { State } from '../state.js';
import type { Turn } from '../turns.js';
import { Backlog } from './backlog.js';
import type { RunningCopies } from './running-copies.js';
import { comeToRest, feedInOrder } from './without-fault.js';

/** A service that never stops changing would fill the memory. */
const mostStates = 200;

/**
 * The states that the service goes through after an input, without any fault. A schedule that has waited may end in one
 * of them, because a clean-up has run or an order has expired.
 */
export function playControl(copies: RunningCopies, turn: Turn, input: number, milliseconds: number) {
  const { reference } = copies;
  const { judge } = reference;
  return copies.useOnce(turn, async (harness): Promise<State[]> => {
    await feedInOrder(harness, reference, [...Array(input + 1).keys()]);
    turn.rest();
    const states = new Map<string, State>();
    for (const end = harness.now + milliseconds; harness.now < end; await harness.pause(100)) {
      const state = await harness.state();
      if (states.size < mostStates) states.set(judge.fingerprint(state), state);
    }
    return [...states.values()];
  });
}

/** The inputs that come one at a time, and those that then wait as a backlog. */
export interface Order {
  readonly inputs: readonly number[];
  readonly backlog?: readonly number[];
}

/** The end state without faults when the inputs come in another order, or when some are left out. */
export function playOrder(copies: RunningCopies, turn: Turn, { inputs, backlog }: Order) {
  const { reference } = copies;
  return copies.useOnce(turn, async (harness): Promise<State> => {
    await feedInOrder(harness, reference, inputs);
    if (backlog) await new Backlog(harness, reference).build(backlog, (input) => harness.feed(input));
    await comeToRest(harness, reference, (backlog ?? inputs).at(-1) ?? -1, 'for-good');
    return harness.state();
  });
}
