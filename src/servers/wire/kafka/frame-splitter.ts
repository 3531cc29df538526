const sizeBytes = 4;

/** Splits a byte stream into size-prefixed frames. */
export class FrameSplitter<Problem> {
  /** Validates a frame's size before memory is allocated. Must reject a negative size. */
  readonly checkSize: (size: number, sizeField: Buffer) => Problem | null;
  /** Receives each frame without its size prefix. */
  readonly onFrame: (frame: Buffer) => void;
  readonly #sizePrefix = Buffer.alloc(sizeBytes);
  /** The buffer being filled: `#sizePrefix` while reading the size prefix, and then the frame. */
  #target: Buffer = this.#sizePrefix;
  #filledBytes = 0;

  constructor(checkSize: (size: number, sizeField: Buffer) => Problem | null, onFrame: (frame: Buffer) => void) {
    this.checkSize = checkSize;
    this.onFrame = onFrame;
  }

  get isInsideFrame(): boolean {
    return this.#target !== this.#sizePrefix || this.#filledBytes > 0;
  }

  /** Consumes a chunk. If it returns a problem, the stream is no longer usable. */
  push(chunk: Buffer): Problem | null {
    let offset = 0;
    while (true) {
      const copied = chunk.copy(this.#target, this.#filledBytes, offset);
      offset += copied;
      this.#filledBytes += copied;
      if (this.#filledBytes < this.#target.length) return null;
      this.#filledBytes = 0;
      if (this.#target === this.#sizePrefix) {
        const size = this.#sizePrefix.readInt32BE();
        const problem = this.checkSize(size, this.#sizePrefix);
        if (problem !== null) return problem;
        // Avoid Node's buffer pool: a stored record would keep the whole pool slab in memory.
        this.#target = Buffer.allocUnsafeSlow(size);
      } else {
        this.onFrame(this.#target);
        this.#target = this.#sizePrefix;
      }
    }
  }
}
