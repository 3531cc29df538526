import type { Readable } from 'node:stream';
import { limits } from '../../../common/base/limits.ts';

const { lineChars } = limits.externalHandler;
const maxBufferedChars = 4 * lineChars;
const largeChunkChars = 4096;

/** Splits a program's output into lines of bounded length, without a BOM or trailing white space. */
export class LineReader {
  private readonly mask: (line: string) => string;
  #buffer = '';

  constructor(stream: Readable, mask: (line: string) => string, onLine: (line: string) => void) {
    this.mask = mask;
    stream.setEncoding('utf8').on('data', (chunk: string) => {
      // Continuous output would otherwise starve timers and Ctrl-C handling.
      if (chunk.length > largeChunkChars) {
        stream.pause();
        setImmediate(() => stream.resume());
      }
      for (const [index, piece] of chunk.split('\n').entries()) {
        if (index > 0) onLine(this.takeLine());
        // Keep more than is shown, so that `mask` sees a password whole before the line is cut.
        this.#buffer += piece.slice(0, maxBufferedChars - this.#buffer.length);
      }
    });
  }

  /** The text after the last line break. */
  get partialLine(): string {
    const line = this.mask(this.#buffer.replace(/^\ufeff/, '')).trimEnd();
    return line.length > lineChars ? `${line.slice(0, lineChars - 1)}…` : line;
  }

  private takeLine(): string {
    const line = this.partialLine;
    this.#buffer = '';
    return line;
  }
}
