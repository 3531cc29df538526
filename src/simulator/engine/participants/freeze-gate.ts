/** Holds back the replies to a participant while it is frozen. */
export class FreezeGate {
  #frozen = false;
  readonly #pending: (() => Promise<void>)[] = [];

  get frozen(): boolean {
    return this.#frozen;
  }

  freeze(): void {
    this.#frozen = true;
  }

  /** Handles a reply now, or queues it until `release`. */
  async deliver(handleReply: () => Promise<void>): Promise<void> {
    if (this.#frozen) this.#pending.push(handleReply);
    else await handleReply();
  }

  /** Handles the queued replies in order of arrival. Called when the participant thaws or dies. */
  async release(): Promise<void> {
    this.#frozen = false;
    for (const handleReply of this.#pending.splice(0)) await this.deliver(handleReply);
  }
}
