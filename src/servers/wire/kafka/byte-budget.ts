/** Limits the total bytes of requests and replies buffered across all connections. */
export class ByteBudget {
  readonly limit: number;
  #usedBytes = 0;

  constructor(limit: number) {
    this.limit = limit;
  }

  /** Reserves bytes, and returns false if that exceeds the limit. The caller must release them in either case. */
  reserve(bytes: number): boolean {
    this.#usedBytes += bytes;
    return this.#usedBytes <= this.limit;
  }

  release(bytes: number): void {
    this.#usedBytes -= bytes;
  }
}
