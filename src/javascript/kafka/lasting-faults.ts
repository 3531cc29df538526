// kafkajs retries a failed request, so one fault never reaches the service's own code. A lasting fault also fails each
// retry, until the call rejects. The retries execute nothing and, like any operation, take no virtual time. So they are
// no operations, and add no states to a search.

import { limits } from '../../common/base/limits.ts';
import type { ErrorName } from '../../servers/wire/kafka/codec/error-codes.ts';
import type { ProgramInstance } from '../instance/instance.ts';
import { isBackoff } from './client-timers.ts';
import type { RequestFailure } from './exchange.ts';

/** What a retry gets after a lost connection: the broker has gone, and no other has taken over yet. */
const errorsAfterLoss = {
  fetch: 'KAFKA_STORAGE_ERROR',
  produce: 'NOT_LEADER_OR_FOLLOWER',
  'commit-offset': 'COORDINATOR_NOT_AVAILABLE',
} as const satisfies Record<string, ErrorName>;

type RetriedOperation = keyof typeof errorsAfterLoss;

interface FailingCall {
  readonly operation: RetriedOperation;
  /** Tells its retries from the requests of concurrent calls. */
  readonly content: string;
  readonly error: ErrorName;
  retries: number;
  backoffMilliseconds: number;
  /** The last timer before its latest failure; null once its backoff has ended and the retry is expected. */
  lastTimerId: number | null;
}

/** Its state follows from the inputs of the service, so it needs no fingerprint. */
export class LastingFaults {
  readonly instance: ProgramInstance;
  /** Whether the operation whose result is being delivered had such a fault. */
  isCurrent = false;
  #calls: FailingCall[] = [];

  constructor(instance: ProgramInstance) {
    this.instance = instance;
  }

  get expectsRetry(): boolean {
    return this.#calls.some(({ lastTimerId }) => lastTimerId === null);
  }

  /** Call it inside the sandbox, when the first attempt fails. */
  begin(operation: RetriedOperation, failure: RequestFailure, content = ''): void {
    const error = failure === 'lost' ? errorsAfterLoss[operation] : failure;
    const lastTimerId = this.instance.timers.lastId;
    this.#calls.push({ operation, content, error, retries: 0, backoffMilliseconds: 0, lastTimerId });
  }

  /** Call it inside the sandbox. Returns the error for a request that is such a retry, and otherwise null. */
  refuse(operation: RetriedOperation, contents: readonly string[] = ['']): ErrorName | null {
    const call = this.#calls.find(
      (other) => other.lastTimerId === null && other.operation === operation && contents.includes(other.content),
    );
    if (!call) return null;
    call.retries++;
    call.lastTimerId = this.instance.timers.lastId;
    return call.error;
  }

  /** Call it when the service has settled. Runs the retries, until each call has rejected or has reached a limit. */
  async runRetries(): Promise<void> {
    const { instance } = this;
    while (this.#calls.some(({ lastTimerId }) => lastTimerId !== null)) {
      this.#calls = this.#calls.filter((call) => call.lastTimerId === null || this.#endBackoff(call, call.lastTimerId));
      await instance.settle();
    }
    // A retry may wait behind another request. Any other backoff was that of the consumer, which handles a record again.
    this.#calls = this.#calls.filter(({ operation }) =>
      instance.calls.some(({ signal }) => signal.call.name === operation),
    );
  }

  /** Returns false if no retry will fail. */
  #endBackoff(call: FailingCall, lastTimerId: number): boolean {
    const { instance } = this;
    const max = limits.modules.lastingFault;
    const backoffs = instance.timers.pending.filter((timer) => timer.id > lastTimerId && isBackoff(timer));
    call.backoffMilliseconds += Math.max(0, ...backoffs.map(({ delay }) => delay));
    if (backoffs.length === 0) return false;
    if (call.retries >= max.retries || call.backoffMilliseconds > max.backoffMilliseconds) {
      instance.module.behaviors.add('outlasts-fault');
      return false;
    }
    call.lastTimerId = null;
    for (const timer of backoffs) {
      instance.post(['backoff', timer.id], () => {
        // Calls that fail together have the same candidates.
        if (!instance.timers.pending.includes(timer)) return;
        timer.close();
        timer.callback();
      });
    }
    return true;
  }
}
