/** Whether somebody stands still, and what has come for it meanwhile. */
export class FreezeGate {
  #frozen = false;
  readonly #pending: (() => Promise<void>)[] = [];

  get frozen(): boolean {
    return this.#frozen;
  }

  freeze(): void {
    this.#frozen = true;
  }

  /** What comes is met at once, or when it moves again. */
  async deliver(handleReply: () => Promise<void>): Promise<void> {
    if (this.#frozen) this.#pending.push(handleReply);
    else await handleReply();
  }

  /** It moves again, or is gone for good: everything that has come is met, in the order in which it came. */
  async release(): Promise<void> {
    this.#frozen = false;
    for (const handleReply of this.#pending.splice(0)) await this.deliver(handleReply);
  }
}
