const sizeBytes = 4;

/** Cuts a stream of requests or replies into frames, each of which starts with its size. */
export class FrameSplitter<Problem> {
  readonly #size = Buffer.alloc(sizeBytes);
  /** The frame that is being filled; `#size` while its size is. */
  #target: Buffer = this.#size;
  #filled = 0;

  constructor(
    /** Called before the memory for a frame is taken. It must refuse a negative size. */
    readonly problemOf: (size: number, sizeField: Buffer) => Problem | null,
    /** Gets the frame without its size. */
    readonly onFrame: (frame: Buffer) => void,
  ) {}

  get isInsideFrame(): boolean {
    return this.#target !== this.#size || this.#filled > 0;
  }

  /** After a problem the stream cannot go on. */
  push(chunk: Buffer): Problem | null {
    for (let at = 0; ; ) {
      const copied = chunk.copy(this.#target, this.#filled, at);
      at += copied;
      this.#filled += copied;
      if (this.#filled < this.#target.length) return null;
      this.#filled = 0;
      if (this.#target === this.#size) {
        const size = this.#size.readInt32BE();
        const problem = this.problemOf(size, this.#size);
        if (problem !== null) return problem;
        // Not from Node's pool: a stored record would keep all of it alive.
        this.#target = Buffer.allocUnsafeSlow(size);
      } else {
        this.onFrame(this.#target);
        this.#target = this.#size;
      }
    }
  }
}
