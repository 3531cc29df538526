import type { Instant } from '../../base/time.js';

type ReplyHandler<Reply> = (reply: Reply, now: Instant) => void;

/** Tracks a client's one request in flight. While the client is frozen, the reply is held back. */
export class PendingReply {
  /** The number of the request in flight, if any. */
  #request: number | null = null;
  #lastRequest = 0;
  #frozen = false;
  #held: ((now: Instant) => void) | null = null;

  get isPending(): boolean {
    return this.#request !== null;
  }

  /**
   * Starts a request and returns its reply callback, which does nothing once the request is cancelled or replaced.
   * `onArrival` runs first, even while the client is frozen.
   */
  expect<Reply>(onReply: ReplyHandler<Reply>, onArrival?: ReplyHandler<Reply>): ReplyHandler<Reply> {
    const request = ++this.#lastRequest;
    this.#request = request;
    return (reply, at) => {
      if (request === this.#request) onArrival?.(reply, at);
      const deliver = (now: Instant) => {
        if (request !== this.#request) return;
        this.#request = null;
        onReply(reply, now);
      };
      if (this.#frozen) this.#held = deliver;
      else deliver(at);
    };
  }

  cancel(): void {
    this.#request = null;
  }

  freeze(): void {
    this.#frozen = true;
  }

  thaw(now: Instant): void {
    this.#frozen = false;
    const held = this.#held;
    this.#held = null;
    held?.(now);
  }
}
