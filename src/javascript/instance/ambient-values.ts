import { seededRandom } from '../../common/base/random.ts';
import type { Instant } from '../../common/base/time.ts';
import type { ModuleBehavior } from '../../common/model/program-module.ts';
import { isCalledByClient, isCalledByLibrary } from '../call-stack.ts';
import { isClientReadingClock } from '../kafka/client-globals.ts';
import type { AmbientSource, InputHistory } from './input-history.ts';

interface AmbientOwner {
  readonly isEntry: boolean;
  readonly history: InputHistory;
  readonly module: { readonly behaviors: Set<ModuleBehavior> };
  readonly process: { readonly world: { newId(): string } };
  now(): Instant;
}

/** An id of the world ends with a counter. */
const seedDigits = 8;
/** Finding a caller is slow, and a library may read the clock in a loop. */
const maxCallerChecks = 200;

/** The clock and the random numbers of one start of a program. Each becomes an input when the program reads it. */
export class AmbientValues {
  readonly owner: AmbientOwner;
  #isClockInput = false;
  #callerChecks = 0;
  #random: ((count: number) => number) | null = null;
  /** Used when a replayed turn (one input and its promise reactions) asks for random numbers, but had not before. */
  readonly #spareRandom = seededRandom(0);
  readonly #readByUser = new Set<AmbientSource>();

  constructor(owner: AmbientOwner) {
    this.owner = owner;
  }

  beginTurn(): void {
    this.#isClockInput = false;
    this.#callerChecks = 0;
    this.#readByUser.delete('Date.now()');
  }

  /**
   * Returns the value that the history stores for `source`: the time, or a new seed. Each start of each process gets
   * its own seed, or a retry would generate the same id again.
   */
  captureInput(source: AmbientSource): number {
    if (source === 'Date.now()') {
      this.#isClockInput = true;
      return this.owner.now();
    }
    const seed = Number.parseInt(this.owner.process.world.newId().slice(-seedDigits), 16);
    this.#random = seededRandom(seed);
    return seed;
  }

  readClock(): Instant {
    const { module, history } = this.owner;
    const mayBeFirstRead = !isClientReadingClock() && !module.behaviors.has('reads-clock') && !history.isKnownTurn;
    if (mayBeFirstRead && !isCalledByClient()) module.behaviors.add('reads-clock');
    this.#noteReader('Date.now()');
    if (!this.#isClockInput) history.addRead('Date.now()');
    return this.owner.now();
  }

  openRandom(): () => number {
    this.#noteReader('Math.random()');
    if (!this.#random) this.owner.history.addRead('Math.random()');
    const random = this.#random ?? this.#spareRandom;
    return () => random(2 ** 32);
  }

  /** If the user's own code reads a source in one run only, it has probably kept the value at the top level. */
  #noteReader(source: AmbientSource): void {
    // An entry's top level does not outlive a start.
    if (this.owner.isEntry) return;
    if (this.#readByUser.has(source) || ++this.#callerChecks > maxCallerChecks || isCalledByLibrary()) return;
    this.#readByUser.add(source);
    // Outputs are compared between runs, so recording the read as one reveals such a difference.
    this.owner.history.addOutput(source, source);
  }
}
