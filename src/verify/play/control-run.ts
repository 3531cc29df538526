import type { State } from '../state.js';
import type { Turn } from '../turns.js';
import { Backlog } from './backlog.js';
import type { RunningCopies } from './running-copies.js';
import { comeToRest, feedInOrder } from './without-fault.js';

/** Bounds memory use if the state never stops changing. */
const mostStates = 200;

/**
 * Returns the states that the idle service passes through after an input, without faults. After a long wait, a schedule
 * may legitimately end in one of them, for example because a cleanup job ran or an order expired.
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

/** The `inputs` are sent one at a time, and the `backlog` inputs are then queued and released together. */
export interface Order {
  readonly inputs: readonly number[];
  readonly backlog?: readonly number[];
}

/** Returns the fault-free final state for a different order or a subset of the inputs. */
export function playOrder(copies: RunningCopies, turn: Turn, { inputs, backlog }: Order) {
  const { reference } = copies;
  return copies.useOnce(turn, async (harness): Promise<State> => {
    await feedInOrder(harness, reference, inputs);
    if (backlog) await new Backlog(harness, reference).build(backlog, (input) => harness.feed(input));
    await comeToRest(harness, reference, (backlog ?? inputs).at(-1) ?? -1, 'for-good');
    return harness.state();
  });
}
