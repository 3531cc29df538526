/** A barrier: `pass` waits while the gate is closed. */
export class Gate {
  #opened: Promise<void> | null = null;
  #open = () => {};

  close(): void {
    this.#opened ??= new Promise((resolve) => {
      this.#open = resolve;
    });
  }

  open(): void {
    this.#opened = null;
    this.#open();
  }

  async pass(): Promise<void> {
    await this.#opened;
  }
}
