/** The bytes that all connections together hold in requests and replies. */
export class ByteBudget {
  #used = 0;

  constructor(readonly limit: number) {}

  /** False if the bytes go beyond the limit. They count either way, until they are given back. */
  take(bytes: number): boolean {
    this.#used += bytes;
    return this.#used <= this.limit;
  }

  giveBack(bytes: number): void {
    this.#used -= bytes;
  }
}
