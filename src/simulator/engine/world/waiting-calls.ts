import { earliest, type Instant } from '../../../common/base/time.ts';

/** A Kafka call whose client keeps trying, until it gets a reply or times out. */
export interface WaitingCall {
  readonly sender: string;
  readonly operationId: number;
  /** Whether it still waits for a message that a fault has delayed. */
  readonly isDelayed: boolean;
  /** When its next timer fires; null if none is running. */
  readonly dueAt: Instant | null;
  /** Its timers, as plain data. */
  readonly timers: unknown;
  /** See `RetryPolicy.request`. */
  readonly request: unknown;
  /** Does what the client would do now. Returns true if the call has ended. */
  proceed(): Promise<boolean>;
}

/** The Kafka calls that wait for the broker, in order of sending. */
export class WaitingCalls {
  /** Set once no step can end a wait any more. A call that would wait then times out at once. */
  hasGivenUp = false;
  endedCount = 0;
  /** By operation id. */
  readonly #calls = new Map<number, WaitingCall>();

  add(call: WaitingCall): void {
    this.#calls.set(call.operationId, call);
  }

  delete(call: WaitingCall): void {
    if (this.#calls.delete(call.operationId)) this.endedCount++;
  }

  get size(): number {
    return this.#calls.size;
  }

  /** The requests that the clients have yet to send, and optionally the timers, as plain data. */
  fingerprint(withTimers: boolean): unknown {
    const calls = [...this.#calls.values()];
    const requests = calls.filter(({ isDelayed }) => !isDelayed).map(({ request }) => request);
    return [requests, withTimers && calls.map(({ timers }) => timers)];
  }

  hasSender(name: string): boolean {
    return [...this.#calls.values()].some(({ sender }) => sender === name);
  }

  /** Whether the operation waits for the broker itself, and not for a delayed message. */
  isBlocked(operationId: number): boolean {
    return this.#calls.get(operationId)?.isDelayed === false;
  }

  /** When the next timer fires; null if none does by `limit`. */
  nextInstant(limit: Instant): Instant | null {
    const first = earliest([...this.#calls.values()].map(({ dueAt }) => dueAt));
    return first !== null && first <= limit ? first : null;
  }

  /** Call it after the time or the broker has changed. The senders continue with `LockWaits.resumeSenders`. */
  async proceed(): Promise<void> {
    for (const call of this.#calls.values()) if (await call.proceed()) this.delete(call);
  }

  async giveUp(): Promise<void> {
    this.hasGivenUp = true;
    await this.proceed();
  }
}
