import { platform } from '#platform';
import { headerBytes, sizeAt } from './framing.ts';

export interface ReplyLimits {
  readonly rowsPerAnswer: number;
  readonly answerBytes: number;
}

const dataRow = 'D'.charCodeAt(0);

/**
 * Splits PostgreSQL's byte stream into protocol messages and passes on complete ones in batches. It drops rows beyond
 * the limits without parsing them, so a huge result cannot exhaust memory; `overflow` then names the limit.
 */
export class ReplyReader {
  /** Must not keep the bytes: they may be overwritten after the call. */
  readonly onMessages: (messages: Uint8Array) => void;
  overflow: keyof ReplyLimits | null = null;
  #limits: ReplyLimits | null;
  #rowCount = 0;
  #rowBytes = 0;
  /** The chunks of an incomplete message, their total size, and the size needed to continue. */
  #partial: Uint8Array[] = [];
  #partialBytes = 0;
  #neededBytes = headerBytes;
  /** The remaining bytes of a dropped row. */
  #bytesToSkip = 0;

  constructor(limits: ReplyLimits | null, onMessages: (messages: Uint8Array) => void) {
    this.onMessages = onMessages;
    this.#limits = limits;
  }

  /** Resets the counters and sets the limits for the next reply. */
  beginReply(limits: ReplyLimits | null): void {
    this.#limits = limits;
    this.overflow = null;
    this.#rowCount = 0;
    this.#rowBytes = 0;
  }

  /** The caller may overwrite `chunk` afterwards. */
  read(chunk: Uint8Array): void {
    const skipped = Math.min(this.#bytesToSkip, chunk.length);
    this.#bytesToSkip -= skipped;
    const rest = chunk.subarray(skipped);
    if (this.#partialBytes === 0) {
      this.#split(rest);
      return;
    }
    this.#keepPartial(rest);
    if (this.#partialBytes < this.#neededBytes) return;
    const whole = platform.concatBytes(this.#partial);
    this.#partial = [];
    this.#partialBytes = 0;
    this.#split(whole);
  }

  #split(bytes: Uint8Array): void {
    let batchStart = 0;
    let offset = 0;
    this.#neededBytes = headerBytes;
    while (offset + headerBytes <= bytes.length) {
      const length = sizeAt(bytes, offset);
      const isRow = bytes[offset] === dataRow;
      if (isRow && this.#exceedsLimit(length)) {
        this.#flush(bytes.subarray(batchStart, offset));
        offset += length;
        batchStart = offset;
        this.#bytesToSkip = Math.max(0, offset - bytes.length);
        continue;
      }
      this.#neededBytes = length;
      if (offset + length > bytes.length) break;
      if (isRow) this.#countRow(length);
      offset += length;
      this.#neededBytes = headerBytes;
    }
    this.#flush(bytes.subarray(batchStart, offset));
    this.#keepPartial(bytes.subarray(offset));
  }

  #exceedsLimit(length: number): boolean {
    if (this.overflow || !this.#limits) return this.overflow !== null;
    if (this.#rowCount >= this.#limits.rowsPerAnswer) this.overflow = 'rowsPerAnswer';
    else if (this.#rowBytes + length > this.#limits.answerBytes) this.overflow = 'answerBytes';
    return this.overflow !== null;
  }

  #countRow(length: number): void {
    this.#rowCount++;
    this.#rowBytes += length;
  }

  #flush(messages: Uint8Array): void {
    if (messages.length > 0) this.onMessages(messages);
  }

  #keepPartial(rest: Uint8Array): void {
    if (rest.length === 0) return;
    this.#partial.push(rest.slice());
    this.#partialBytes += rest.length;
  }
}
