import type { Refusal } from './port-event.js';

const sizeBytes = 4;
/** The key, the version and the correlation id. */
const smallestRequest = 8;

/** Cuts a stream of bytes into requests, each of which starts with its size. */
export class FrameSplitter {
  readonly #size = Buffer.alloc(sizeBytes);
  /** The frame that is being filled; `#size` while its size is. */
  #target: Buffer = this.#size;
  #filled = 0;
  #isFirst = true;

  constructor(
    readonly maxBytes: number,
    /** Called before the memory for a frame is taken. */
    readonly mayTake: (bytes: number) => boolean,
    readonly onFrame: (frame: Buffer) => void,
  ) {}

  get isInsideFrame(): boolean {
    return this.#target !== this.#size || this.#filled > 0;
  }

  /** After a refusal the stream cannot go on. */
  push(chunk: Buffer): Refusal | null {
    for (let at = 0; at < chunk.length; ) {
      const copied = chunk.copy(this.#target, this.#filled, at);
      at += copied;
      this.#filled += copied;
      if (this.#filled < this.#target.length) break;
      this.#filled = 0;
      if (this.#target === this.#size) {
        const size = this.#size.readInt32BE();
        const refusal = this.#refusalOf(size);
        if (refusal) return refusal;
        // Not from Node's pool: a stored record would keep all of it alive.
        this.#target = Buffer.allocUnsafeSlow(size);
        this.#isFirst = false;
      } else {
        this.onFrame(this.#target);
        this.#target = this.#size;
      }
    }
    return null;
  }

  #refusalOf(size: number): Refusal | null {
    if (size < smallestRequest || size > this.maxBytes) {
      if (this.#isFirst && this.#size[0] === 0x16 && this.#size[1] === 0x03) return { reason: 'tls' };
      if (this.#isFirst && /^[ -~]+$/.test(this.#size.toString('latin1'))) return { reason: 'not-kafka' };
      if (size > this.maxBytes) return { reason: 'limit', limit: 'requestBytes' };
      return { reason: 'broken-request', detail: `a request cannot have ${size} bytes` };
    }
    return this.mayTake(size) ? null : { reason: 'limit', limit: 'bufferedBytes' };
  }
}
