import { assertDefined } from '../../../common/base/assert.ts';
import type { Instant } from '../../../common/base/time.ts';
import type { ResumedStatement, Session } from '../../../servers/postgres/database.ts';

/** A connection whose statement waits for a lock. */
export interface Waiter {
  readonly session: Session;
  /** Records the statement's result and returns the continuation of its sender. */
  release(resumed: ResumedStatement): () => Promise<void>;
  /** The statement has begun to wait for another lock. */
  restartLockTimer(now: Instant, lockTimeout: number | undefined): void;
}

/**
 * Finishes statements that waited for a lock, in two phases. Their results enter the trace right after the operation
 * that released the lock. Their senders continue later, once the current step has done its work.
 */
export class LockWaits {
  private readonly now: () => Instant;
  readonly #waiters = new Map<Session, Waiter>();
  #resumed: ResumedStatement[] = [];
  #continuations: (() => Promise<void>)[] = [];

  constructor(now: () => Instant) {
    this.now = now;
  }

  addWaiter(waiter: Waiter): void {
    this.#waiters.set(waiter.session, waiter);
  }

  /** Queues the statements that an operation has unblocked, until that operation is in the trace. */
  addResumed(resumed: readonly ResumedStatement[]): void {
    for (const statement of resumed) {
      const { session, answer } = statement;
      if (answer.kind === 'blocked') this.#waiters.get(session)?.restartLockTimer(this.now(), answer.lockTimeout);
      else this.#resumed.push(statement);
    }
  }

  /** Queues the continuation of a sender whose wait ended otherwise: its session was killed, or its Kafka call is over. */
  addContinuation(continuation: () => Promise<void>): void {
    this.#continuations.push(continuation);
  }

  /** Whether the session's statement has finished, but its result is not yet in the trace. */
  hasResult(session: Session): boolean {
    return this.#resumed.some((resumed) => resumed.session === session);
  }

  /** Phase one: records the results of unblocked statements in order. */
  recordResults(): void {
    for (const resumed of this.#resumed.splice(0)) {
      const waiter = assertDefined(this.#waiters.get(resumed.session), `waiting session ${resumed.session.name}`);
      this.#waiters.delete(resumed.session);
      this.#continuations.push(waiter.release(resumed));
    }
  }

  /** Phase two: resumes their senders one by one, and then the senders that these unblock. */
  async resumeSenders(): Promise<void> {
    this.recordResults();
    while (this.#continuations.length > 0) {
      const resumeSender = assertDefined(this.#continuations.shift(), 'continuation');
      await resumeSender();
      this.recordResults();
    }
  }
}
