import { present } from '../../base/assert.js';
import type { Resumed, Session } from '../../postgres/ports.js';

/** A connection whose statement waits for another session. */
export interface Waiter {
  readonly session: Session;
  /** The statement has come to its end. Tells of it, and answers what its sender does then. */
  release(resumed: Resumed): () => Promise<void>;
}

/** Statements that waited for other sessions, and what whoever sent them does when they have gone on. */
export class LockWaits {
  readonly #waiters = new Map<Session, Waiter>();
  #resumed: Resumed[] = [];
  #continuations: (() => Promise<void>)[] = [];

  /** A statement of this connection has begun to wait. */
  addWaiter(waiter: Waiter): void {
    this.#waiters.set(waiter.session, waiter);
  }

  /** What some call has let go on. It is told of when that call itself has been. */
  addResumed(resumed: readonly Resumed[]): void {
    this.#resumed.push(...resumed);
  }

  /** Somebody has an answer now that no other session gave. */
  addContinuation(continuation: () => Promise<void>): void {
    this.#continuations.push(continuation);
  }

  /** Tells of everything that has gone on, in order. Whoever sent it goes on later. */
  recordResults(): void {
    for (const resumed of this.#resumed.splice(0)) {
      const waiter = present(this.#waiters.get(resumed.session), `waiting session ${resumed.session.name}`);
      this.#waiters.delete(resumed.session);
      this.#continuations.push(waiter.release(resumed));
    }
  }

  /** Lets whoever has an answer now go on, one after another, and those whom they let go on in their turn. */
  async goOn(): Promise<void> {
    this.recordResults();
    for (let next = this.#continuations.shift(); next; next = this.#continuations.shift()) {
      await next();
      this.recordResults();
    }
  }
}
