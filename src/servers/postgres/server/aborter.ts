/** Aborts a run by rejecting every guarded promise. Unlike an AbortController, it can be reset. */
export class Aborter {
  readonly #pendingRejects = new Set<(error: Error) => void>();
  #error: Error | null = null;

  /** The reason for the abort; null if there was none. */
  get error(): Error | null {
    return this.#error;
  }

  throwIfAborted(): void {
    if (this.#error) throw this.#error;
  }

  /** Settles like `promise`, or rejects as soon as the run is aborted. */
  guard<T>(promise: Promise<T>): Promise<T> {
    if (this.#error) {
      promise.catch(() => {});
      return Promise.reject(this.#error);
    }
    return new Promise((resolve, reject) => {
      this.#pendingRejects.add(reject);
      promise.then(resolve, reject).finally(() => this.#pendingRejects.delete(reject));
    });
  }

  /** Aborts the run. If called more than once, the first reason is kept. */
  abort(error: Error): void {
    this.#error ??= error;
    for (const reject of this.#pendingRejects) reject(this.#error);
    this.#pendingRejects.clear();
  }

  reset(): void {
    this.#error = null;
  }
}
