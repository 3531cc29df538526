// A pause can come in any state, and executing it there costs a whole run. But as long as it sends no query and causes no
// event, each participant reacts to it on its own. So its result can be put together from pauses in other states.

import type { StateTracker } from '../reply-cache/server-state.ts';
import type { GlobalState, StatePart } from './global-state.ts';

export class PauseTransitions {
  readonly server: Pick<StateTracker, 'rowsIdOf'>;
  readonly #shared = new Map<string, GlobalState['shared']>();
  readonly #locals = new Map<string, GlobalState['locals'][number]>();
  readonly #invariants = new Map<string, StatePart>();

  constructor(server: Pick<StateTracker, 'rowsIdOf'>) {
    this.server = server;
  }

  /** Returns null unless every part of the state has been paused before. */
  lookUp(from: GlobalState): GlobalState | null {
    const keys = this.#listKeys(from);
    const shared = keys && this.#shared.get(keys.shared);
    if (!shared) return null;
    const locals = keys.locals.flatMap((key) => this.#locals.get(key) ?? []);
    const invariants = keys.invariants.flatMap((key) => this.#invariants.get(key) ?? []);
    const isComplete = locals.length === from.locals.length && invariants.length === from.invariants.length;
    return isComplete ? { serverStateId: from.serverStateId, shared, locals, invariants } : null;
  }

  /** Call it only for an `advance` in which nothing happened outside the participants. */
  record(from: GlobalState, to: GlobalState): void {
    const keys = this.#listKeys(from);
    if (!keys) return;
    this.#shared.set(keys.shared, to.shared);
    for (const [index, part] of to.locals.entries()) this.#locals.set(keys.locals[index] ?? '', part);
    for (const [index, part] of to.invariants.entries()) this.#invariants.set(keys.invariants[index] ?? '', part);
  }

  /** Null unless it is a pause of modules. The heartbeats of a group member change the broker without an event. */
  #listKeys({ serverStateId, shared, locals, invariants }: GlobalState) {
    const clock = locals.at(-1);
    const hasGroupMember = locals.some(({ state }) => state.changedBy === 'anything');
    if (!clock?.state.pause || hasGroupMember || shared.state.dependsOnNames) return null;
    const context = `${shared.id} ${clock.id}`;
    const rowsId = this.server.rowsIdOf(serverStateId);
    return {
      shared: context,
      locals: locals.map(({ id }) => `${context} ${id}`),
      invariants: invariants.map(({ id }, index) => `${context} ${rowsId} ${index} ${id}`),
    };
  }
}
