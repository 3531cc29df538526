import { earliest, type Instant } from '../../../common/base/time.ts';
import type { PartitionLog } from './partition-log.ts';

/** A Fetch that waits for records, or a Produce that waits for the follower. Kafka calls it a delayed operation. */
interface DelayedOperation {
  /** The callback that came with the request. */
  readonly sender: object;
  readonly deadline: Instant;
  /** The logs whose changes can complete the request. */
  readonly logs: readonly PartitionLog[];
  isReady(): boolean;
  respond(now: Instant): void;
}

/** Pending replies. They are sent only after the current request or tick is fully applied. */
export class ReplyQueue {
  readonly #queue: (() => void)[] = [];
  /** Maps each delayed operation to the watcher registered on its logs. */
  readonly #delayedOperations = new Map<DelayedOperation, () => void>();
  readonly #operationsToRecheck = new Set<DelayedOperation>();
  #isFlushing = false;

  queue(respond: () => void): void {
    this.#queue.push(respond);
  }

  /** Responds as soon as the request is ready, or else at its deadline. */
  wait(operation: DelayedOperation, now: Instant): void {
    if (operation.deadline <= now || operation.isReady()) {
      operation.respond(now);
      return;
    }
    const watcher = () => void this.#operationsToRecheck.add(operation);
    for (const log of operation.logs) log.watchers.add(watcher);
    this.#delayedOperations.set(operation, watcher);
  }

  abandon(sender: object): void {
    for (const [operation, watcher] of this.#delayedOperations)
      if (operation.sender === sender) this.#removeDelayed(operation, watcher);
  }

  nextInstant(): Instant | null {
    return earliest([...this.#delayedOperations.keys()].map(({ deadline }) => deadline));
  }

  /**
   * Sends the replies that are ready. A callback may send another request immediately; its reply goes to the end of the
   * queue.
   */
  flush(now: Instant): void {
    for (const [operation, watcher] of this.#delayedOperations) {
      const hasLogChanged = this.#operationsToRecheck.delete(operation);
      const isComplete = operation.deadline <= now || (hasLogChanged && operation.isReady());
      if (!isComplete) continue;
      this.#removeDelayed(operation, watcher);
      this.queue(() => operation.respond(now));
    }
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    try {
      for (let respond = this.#queue.shift(); respond; respond = this.#queue.shift()) respond();
    } finally {
      this.#isFlushing = false;
    }
  }

  #removeDelayed(operation: DelayedOperation, watcher: () => void): void {
    this.#delayedOperations.delete(operation);
    this.#operationsToRecheck.delete(operation);
    for (const log of operation.logs) log.watchers.delete(watcher);
  }
}
