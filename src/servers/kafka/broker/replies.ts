import { earliest, type Instant } from '../../../common/base/time.js';
import type { PartitionLog } from './partition-log.js';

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
  readonly #waits = new Map<DelayedOperation, () => void>();
  readonly #changed = new Set<DelayedOperation>();
  #flushing = false;

  queue(respond: () => void): void {
    this.#queue.push(respond);
  }

  /** Responds as soon as the request is ready, or else at its deadline. */
  wait(wait: DelayedOperation, now: Instant): void {
    if (wait.deadline <= now || wait.isReady()) {
      wait.respond(now);
      return;
    }
    const watcher = () => void this.#changed.add(wait);
    for (const log of wait.logs) log.watchers.add(watcher);
    this.#waits.set(wait, watcher);
  }

  abandon(sender: object): void {
    for (const [wait, watcher] of this.#waits) if (wait.sender === sender) this.#end(wait, watcher);
  }

  nextInstant(): Instant | null {
    return earliest([...this.#waits.keys()].map(({ deadline }) => deadline));
  }

  /**
   * Sends the replies that are ready. A callback may send another request immediately; its reply goes to the end of the
   * queue.
   */
  flush(now: Instant): void {
    for (const [wait, watcher] of this.#waits) {
      if (wait.deadline > now && !(this.#changed.delete(wait) && wait.isReady())) continue;
      this.#end(wait, watcher);
      this.queue(() => wait.respond(now));
    }
    if (this.#flushing) return;
    this.#flushing = true;
    try {
      for (let respond = this.#queue.shift(); respond; respond = this.#queue.shift()) respond();
    } finally {
      this.#flushing = false;
    }
  }

  #end(wait: DelayedOperation, watcher: () => void): void {
    this.#waits.delete(wait);
    this.#changed.delete(wait);
    for (const log of wait.logs) log.watchers.delete(watcher);
  }
}
