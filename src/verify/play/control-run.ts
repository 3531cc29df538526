import type { State } from '../state.js';
import type { Turn } from '../turns.js';
import { Backlog } from './backlog.js';
import type { RunningCopies } from './running-copies.js';
import { comeToRest, feedInOrder } from './without-fault.js';

/** A service that never stops changing would fill the memory. */
const mostStates = 200;

/**
 * The states that the service goes through without any fault, if it is left alone after an input. A schedule that has
 * waited may be in one of them: a clean-up has run, or an order has expired.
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

/** Where the service ends without any fault if its inputs come in another order, or some not at all. */
export function playOrder(copies: RunningCopies, turn: Turn, { inputs, backlog }: Order) {
  const { reference } = copies;
  return copies.useOnce(turn, async (harness): Promise<State> => {
    await feedInOrder(harness, reference, inputs);
    if (backlog) await new Backlog(harness, reference).build(backlog, (input) => harness.feed(input));
    await comeToRest(harness, reference, (backlog ?? inputs).at(-1) ?? -1, 'for-good');
    return harness.state();
  });
}
