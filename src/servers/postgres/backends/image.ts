import type { Memory, Range } from './memory.ts';

/** The unit in which {@link Image.findChanges} compares. */
const blockBytes = 1024;
const wordBytes = Int32Array.BYTES_PER_ELEMENT;

/** A copy of some ranges of the memory. Its buffer is reused, because allocating takes longer than copying. */
export class Image {
  #ranges: readonly Range[] = [];
  #data = new Uint8Array(0);

  /** The capacity of the buffer. */
  get byteLength(): number {
    return this.#data.length;
  }

  /** `slack` is the share of extra room in a new buffer. */
  save({ bytes }: Memory, ranges: readonly Range[], slack = 0): this {
    const size = ranges.reduce((sum, [start, end]) => sum + end - start, 0);
    const isTooSmall = this.#data.length < size;
    const isTooLarge = this.#data.length > 2 * size;
    if (isTooSmall || isTooLarge) {
      this.#data = new Uint8Array(Math.ceil(size * (1 + slack)));
    }
    let offset = 0;
    for (const [start, end] of ranges) {
      this.#data.set(bytes.subarray(start, end), offset);
      offset += end - start;
    }
    this.#ranges = ranges;
    return this;
  }

  load({ bytes }: Memory): void {
    let offset = 0;
    for (const [start, end] of this.#ranges) {
      bytes.set(this.#data.subarray(offset, offset + end - start), start);
      offset += end - start;
    }
  }

  /** The ranges in which the memory differs from this image. All saved ranges must be aligned to four bytes. */
  findChanges({ bytes }: Memory): Range[] {
    const current = new Int32Array(bytes.buffer);
    const saved = new Int32Array(this.#data.buffer, 0, Math.floor(this.#data.length / wordBytes));
    const changes: Range[] = [];
    let offset = 0;
    for (const [start, end] of this.#ranges) {
      const savedWordOffset = (offset - start) / wordBytes;
      for (let block = start; block < end; block += blockBytes) {
        const blockEnd = Math.min(block + blockBytes, end);
        let word = block / wordBytes;
        while (word < blockEnd / wordBytes && current[word] === saved[word + savedWordOffset]) word++;
        if (word < blockEnd / wordBytes) changes.push([block, blockEnd]);
      }
      offset += end - start;
    }
    return changes;
  }
}

/** Keeps a few images of similar size for reuse. */
export class ImagePool {
  readonly capacity: number;
  readonly #free: Image[] = [];

  constructor(capacity: number) {
    this.capacity = capacity;
  }

  take(): Image {
    return this.#free.pop() ?? new Image();
  }

  release(image: Image): void {
    if (this.#free.length < this.capacity) this.#free.push(image);
  }
}
