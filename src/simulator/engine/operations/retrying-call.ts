// What a simulated Kafka client does while a call gets no final reply (rules P4, C10).

import type { Instant } from '../../../common/base/time.ts';
import type { WaitingCall } from '../world/waiting-calls.ts';
import type { ResultTiming } from './operation-event.ts';
import {
  type ClientResult,
  type PendingOperation,
  receiveNothing,
  receiveReply,
  recordOperation,
} from './pending-operation.ts';
import { type RetryPolicy, type ServerResult, unsentResult } from './server-call.ts';

/** Gives the sender its result, or lets it wait if its client tries again. `result` is null if the server is down. */
export async function receiveOrRetry(
  operation: PendingOperation,
  timing: ResultTiming,
  result: ServerResult | null,
): Promise<ClientResult> {
  const { world, call } = operation;
  if (result && !result.isRetriable) return receiveReply(operation, timing, result);
  if (!call.retryPolicy || world.waitingCalls.hasGivenUp) return failCall(operation, timing, result);
  recordOperation(operation, timing, 'waiting', result ?? unsentResult);
  world.waitingCalls.add(new RetryingCall(operation, call.retryPolicy, result));
  return { kind: 'waiting', isRetrying: true };
}

/**
 * Starts the client's timers for a request or a reply that a fault delays. Call the returned function when that message
 * arrives. It stops the timers, and returns whether the client still waits for the message.
 */
export function watchDelay(operation: PendingOperation, result: ServerResult): () => boolean {
  const { world, call } = operation;
  if (!call.retryPolicy) return () => true;
  const retrying = new RetryingCall(operation, call.retryPolicy, result, true);
  world.waitingCalls.add(retrying);
  return () => {
    if (retrying.isDelayed) world.waitingCalls.delete(retrying);
    return retrying.isDelayed;
  };
}

async function failCall(
  operation: PendingOperation,
  timing: ResultTiming,
  result: ServerResult | null,
): Promise<ClientResult> {
  await operation.call.loseConnection(undefined);
  return result?.failure ? receiveReply(operation, timing, result) : receiveNothing(operation, timing, result);
}

/** A real client tries again after each backoff. This one tries whenever something has changed, and takes no time. */
class RetryingCall implements WaitingCall {
  readonly operation: PendingOperation;
  readonly policy: RetryPolicy;
  isDelayed: boolean;
  readonly #deadline: Instant;
  #retriesLeft: number;
  /** What the server did with the latest attempt; null if none has reached it. */
  #result: ServerResult | null;
  /** When the client stops waiting for the reply to that attempt; null if it expects none. */
  #requestDeadline: Instant | null = null;

  constructor(operation: PendingOperation, policy: RetryPolicy, result: ServerResult | null, isDelayed = false) {
    this.operation = operation;
    this.policy = policy;
    this.isDelayed = isDelayed;
    this.#deadline = operation.sentAt + policy.callTimeout;
    this.#retriesLeft = policy.retries;
    this.#result = result;
    if (isDelayed || result?.unanswered) this.#startRequestTimer();
  }

  get sender(): string {
    return this.operation.sender.name;
  }

  get operationId(): number {
    return this.operation.id;
  }

  get dueAt(): Instant | null {
    const { sender } = this.operation;
    if (!sender.isAlive() || sender.gate.frozen) return null;
    return Math.min(this.#deadline, this.#requestDeadline ?? this.#deadline);
  }

  get request(): unknown {
    return this.policy.request;
  }

  get timers(): unknown {
    return [this.sender, this.isDelayed, this.#deadline, this.#requestDeadline];
  }

  async proceed(): Promise<boolean> {
    const { world, sender, call } = this.operation;
    if (!sender.isAlive()) return true;
    if (sender.gate.frozen) return false;
    const isOutOfTime = world.now() >= this.#deadline || world.waitingCalls.hasGivenUp;
    if (this.#requestDeadline !== null) {
      const reply = this.#checkReply();
      if (typeof reply === 'object') return this.#finish(receiveReply(this.operation, 'late', reply));
      if (reply === 'pending' && !isOutOfTime && world.now() < this.#requestDeadline) return false;
      this.isDelayed = false;
      this.#requestDeadline = null;
      if (this.#retriesLeft === 0) return this.#timeOut();
      this.#retriesLeft--;
    }
    if (isOutOfTime) return this.#timeOut();
    return call.isServerDown() ? false : this.#sendAgain();
  }

  #checkReply(): ServerResult | 'pending' | 'lost' {
    if (this.isDelayed) return 'pending';
    if (this.operation.call.isServerDown()) return 'lost';
    return this.#result?.checkReply?.() ?? 'pending';
  }

  async #sendAgain(): Promise<boolean> {
    const retry: PendingOperation = { ...this.operation, attempt: 'retry' };
    const result = await retry.call.apply();
    if (!result.isRetriable) return this.#finish(receiveReply(retry, 'late', result));
    this.#result = result;
    if (result.unanswered) {
      recordOperation(retry, 'late', 'waiting', result);
      this.#startRequestTimer();
    }
    return false;
  }

  #startRequestTimer(): void {
    this.#requestDeadline = this.operation.world.now() + this.policy.requestTimeout;
  }

  async #timeOut(): Promise<boolean> {
    // A rejection that a fault has delayed never reached the client.
    const result = this.#result && !this.#result.isRetriable ? { ...this.#result, failure: null } : this.#result;
    return this.#finish(await failCall({ ...this.operation, attempt: 'timed-out' }, 'late', result));
  }

  /** The sender continues only after all calls have had their attempt, so that its next send does not overtake them. */
  #finish(result: ClientResult): boolean {
    const { world, resume } = this.operation;
    world.lockWaits.addContinuation(() => resume(result));
    return true;
  }
}
