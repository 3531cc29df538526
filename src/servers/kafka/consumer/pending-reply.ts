import type { Instant } from '../../../common/base/time.ts';

type ReplyHandler<Reply> = (reply: Reply, now: Instant) => void;

/** Tracks a client's one request in flight. While the client does not read the connection, the reply is held back. */
export class PendingReply {
  readonly isReadingPaused: () => boolean;
  /** The number of the request in flight, if any. */
  #requestNumber: number | null = null;
  #lastRequestNumber = 0;
  #deliverHeldReply: ((now: Instant) => void) | null = null;

  constructor(isReadingPaused: () => boolean) {
    this.isReadingPaused = isReadingPaused;
  }

  get isPending(): boolean {
    return this.#requestNumber !== null;
  }

  /**
   * Starts a request and returns its reply callback, which does nothing once the request is canceled or replaced.
   * `onArrival` runs first, even if the reply is held back.
   */
  expect<Reply>(onReply: ReplyHandler<Reply>, onArrival?: ReplyHandler<Reply>): ReplyHandler<Reply> {
    const requestNumber = ++this.#lastRequestNumber;
    this.#requestNumber = requestNumber;
    return (reply, arrivedAt) => {
      if (requestNumber === this.#requestNumber) onArrival?.(reply, arrivedAt);
      const deliver = (now: Instant) => {
        if (requestNumber !== this.#requestNumber) return;
        this.#requestNumber = null;
        onReply(reply, now);
      };
      if (this.isReadingPaused()) this.#deliverHeldReply = deliver;
      else deliver(arrivedAt);
    };
  }

  cancel(): void {
    this.#requestNumber = null;
  }

  /** Delivers the held reply if the client is reading the connection again. */
  release(now: Instant): void {
    if (this.isReadingPaused()) return;
    const deliverHeldReply = this.#deliverHeldReply;
    this.#deliverHeldReply = null;
    deliverHeldReply?.(now);
  }
}
