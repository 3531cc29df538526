import { earliest, type Instant } from '../../base/time.js';

/** A Fetch that waits for records, or a Produce that waits for the follower. Kafka calls it a delayed operation. */
interface Wait {
  readonly deadline: Instant;
  isReady(): boolean;
  respond(now: Instant): void;
}

/** The replies that are not sent yet. They go out only after the current request or tick is fully applied. */
export class Replies {
  readonly #queue: (() => void)[] = [];
  readonly #waits = new Set<Wait>();
  #flushing = false;

  queue(respond: () => void): void {
    this.#queue.push(respond);
  }

  /** Responds as soon as the request is ready, or else at its deadline. */
  wait(wait: Wait, now: Instant): void {
    if (wait.deadline <= now || wait.isReady()) wait.respond(now);
    else this.#waits.add(wait);
  }

  nextInstant(): Instant | null {
    return earliest([...this.#waits].map(({ deadline }) => deadline));
  }

  /** A callback may send another request at once. A queued reply to it goes behind the ones already queued. */
  flush(now: Instant): void {
    for (const wait of this.#waits) {
      if (wait.deadline > now && !wait.isReady()) continue;
      this.#waits.delete(wait);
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
}
