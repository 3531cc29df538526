/** A poller may put a unique name into each statement, which would otherwise be new every time. */
const maxKinds = 20;

/**
 * Tracks the requests that the service sends for the first time since its last progress. Unlike a repeated poll, such a
 * request suggests that it is on its way to a side effect: it logs in, reads its outbox, and looks up the topic.
 */
export class NewRequests {
  private readonly now: () => number;
  readonly #seenKinds = new Set<string>();
  #lastAt = Number.NEGATIVE_INFINITY;
  #awaitsLogin = false;

  constructor(now: () => number) {
    this.now = now;
  }

  /** The time since the last new request. A login counts until it is answered. */
  get idleFor(): number {
    return this.#awaitsLogin ? 0 : this.now() - this.#lastAt;
  }

  /** `kind` is a normalized statement or a Kafka API. Returns whether the request is new. */
  record(kind: string): boolean {
    if (this.#seenKinds.has(kind) || this.#seenKinds.size >= maxKinds) return false;
    this.#seenKinds.add(kind);
    this.#lastAt = this.now();
    return true;
  }

  onLoginStart(): void {
    if (this.record('login')) this.#awaitsLogin = true;
  }

  onLoginEnd(): void {
    if (this.#awaitsLogin) this.#lastAt = this.now();
    this.#awaitsLogin = false;
  }

  onProgress(): void {
    this.#seenKinds.clear();
  }
}
