/** A barrier: `pass` waits while the gate is closed. */
export class Gate {
  #opened: Promise<void> | null = null;
  #release = () => {};

  close(): void {
    this.#opened ??= new Promise((resolve) => {
      this.#release = resolve;
    });
  }

  open(): void {
    this.#opened = null;
    this.#release();
  }

  async pass(): Promise<void> {
    await this.#opened;
  }
}
