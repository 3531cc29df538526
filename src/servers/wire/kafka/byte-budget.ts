/** Limits the total bytes of requests and replies buffered across all connections. */
export class ByteBudget {
  #used = 0;

  constructor(readonly limit: number) {}

  /** Reserves bytes, and returns false if that exceeds the limit. The caller must release them in either case. */
  reserve(bytes: number): boolean {
    this.#used += bytes;
    return this.#used <= this.limit;
  }

  release(bytes: number): void {
    this.#used -= bytes;
  }
}
