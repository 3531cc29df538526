import type { Instant } from '../../../common/base/time.js';

type ReplyHandler<Reply> = (reply: Reply, now: Instant) => void;

/** Tracks a client's one request in flight. While the client does not read the connection, the reply is held back. */
export class PendingReply {
  /** The number of the request in flight, if any. */
  #request: number | null = null;
  #lastRequest = 0;
  #held: ((now: Instant) => void) | null = null;

  constructor(readonly isUnread: () => boolean) {}

  get isPending(): boolean {
    return this.#request !== null;
  }

  /**
   * Starts a request and returns its reply callback, which does nothing once the request is canceled or replaced.
   * `onArrival` runs first, even if the reply is held back.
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
      if (this.isUnread()) this.#held = deliver;
      else deliver(at);
    };
  }

  cancel(): void {
    this.#request = null;
  }

  /** Delivers the held reply if the client is reading the connection again. */
  release(now: Instant): void {
    if (this.isUnread()) return;
    const held = this.#held;
    this.#held = null;
    held?.(now);
  }
}
