/**
 * Tracks the topics that did not exist when the service requested their metadata. The broker answers such a request with
 * UNKNOWN_TOPIC_OR_PARTITION even if it creates the topic automatically, so the topic helps only a client that retries.
 */
export class TopicRequests {
  private readonly exists: (topic: string) => boolean;
  /** The topics that were reported as unknown, and that the service has not requested again since they exist. */
  readonly awaitingRetry = new Set<string>();
  readonly createdByService = new Set<string>();
  readonly #reportedUnknown = new Set<string>();
  readonly #abandoned = new Set<string>();

  constructor(exists: (topic: string) => boolean) {
    this.exists = exists;
  }

  /** Call it before the broker gets the request. */
  onMetadata(topic: string): void {
    const isValidName = /^[\w.-]{1,249}$/.test(topic) && !/^\.+$/.test(topic);
    const isInternal = topic.startsWith('__');
    if (!isValidName || isInternal) return;
    if (this.exists(topic)) this.awaitingRetry.delete(topic);
    else if (!this.#reportedUnknown.has(topic)) {
      this.#reportedUnknown.add(topic);
      this.awaitingRetry.add(topic);
    }
  }

  onCreate(topic: string): void {
    this.createdByService.add(topic);
    this.awaitingRetry.delete(topic);
  }

  /** A retry may have come from another process than the one that exited, so it proves nothing. */
  onExit(): void {
    for (const topic of this.#reportedUnknown) this.#abandoned.add(topic);
    this.awaitingRetry.clear();
  }

  /** Declares that the outstanding retries are overdue. */
  stopWaiting(): void {
    for (const topic of this.awaitingRetry) this.#abandoned.add(topic);
    this.awaitingRetry.clear();
  }

  /**
   * Returns the topics that must exist before the service starts. Those that the service creates itself count only if
   * the run failed, because their settings would be lost.
   */
  findMissing({ hasFailed }: { readonly hasFailed: boolean }): string[] {
    return [...this.#reportedUnknown].filter((topic) => {
      if (!this.exists(topic)) return true;
      if (hasFailed) return this.#abandoned.has(topic) || this.awaitingRetry.has(topic);
      return this.#abandoned.has(topic) && !this.createdByService.has(topic);
    });
  }
}
