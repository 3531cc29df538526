import type { Instant } from '../base/time.js';

type Hear<Reply> = (reply: Reply, now: Instant) => void;

/** Tracks a client's one request in flight. While the client is frozen, the reply is held back. */
export class AwaitedAnswer {
  /** The number of the request in flight, if any. */
  #request: number | null = null;
  #lastRequest = 0;
  #frozen = false;
  #held: ((now: Instant) => void) | null = null;

  get isAwaited(): boolean {
    return this.#request !== null;
  }

  /** Starts a request and returns its reply callback, which does nothing once the request is cancelled or replaced. */
  expect<Reply>(hear: Hear<Reply>): Hear<Reply> {
    const request = ++this.#lastRequest;
    this.#request = request;
    return (reply, at) => {
      const answer = (now: Instant) => {
        if (request !== this.#request) return;
        this.#request = null;
        hear(reply, now);
      };
      if (this.#frozen) this.#held = answer;
      else answer(at);
    };
  }

  giveUp(): void {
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
