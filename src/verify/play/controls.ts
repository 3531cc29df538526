import type { Reference } from '../reference.js';
import type { State } from '../state.js';
import { timing } from '../timing.js';
import type { Priority, Turns } from '../turns.js';
import { type Order, playControl, playOrder } from './control-run.js';
import type { RunningCopies } from './running-copies.js';

/**
 * Caches control runs: additional fault-free runs that a differing state is compared with. Each runs once, on first
 * use.
 */
export class Controls {
  readonly #runs = new Map<string, Promise<unknown>>();
  readonly #ends = new Map<string, State>();

  constructor(
    readonly reference: Reference,
    readonly turns: Turns,
    readonly copies: RunningCopies,
  ) {}

  /**
   * Returns the states that the idle service passes through after the input. With `isLong`, the run waits for the full
   * recovery timeout.
   */
  after(input: number, isLong: boolean): Promise<State[]> {
    const { reference, copies } = this;
    const { patience } = reference.resources.service;
    const milliseconds = (isLong ? patience : 0) + Math.min(patience, timing.tail);
    return this.#once(`${input} ${isLong}`, () =>
      this.turns.take('first', (turn) => playControl(copies, turn, input, milliseconds)),
    );
  }

  play(order: Order, priority: Priority = 'first'): Promise<State> {
    const key = JSON.stringify(order);
    return this.#once(key, async () => {
      const end = await this.turns.take(priority, (turn) => playOrder(this.copies, turn, order));
      this.#ends.set(key, end);
      return end;
    });
  }

  endOf(order: Order): State | undefined {
    return this.#ends.get(JSON.stringify(order));
  }

  async end(): Promise<void> {
    await Promise.allSettled(this.#runs.values());
  }

  #once<Result>(key: string, play: () => Promise<Result>): Promise<Result> {
    const run = (this.#runs.get(key) as Promise<Result> | undefined) ?? play();
    this.#runs.set(key, run);
    return run;
  }
}
