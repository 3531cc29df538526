import { createInterface } from 'node:readline';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { pasteGapMilliseconds } from './key-reader.ts';

/** Without this timeout, an open pipe that stays empty would hang the command. */
const firstLineMilliseconds = 3000;

/** Reads stdin line by line, from a file, a pipe or a terminal. */
export class LineInput {
  private readonly stdin: NodeJS.ReadStream;
  readonly #lines: AsyncIterator<string>;
  readonly #close: () => void;
  /** True on a terminal, and after the first line. */
  #waitsForever: boolean;
  #isClosed = false;
  #peeked: string | null = null;
  #unreadLineCount = 0;
  #chunkCount = 0;
  #endsInsideLine = false;

  constructor(stdin: NodeJS.ReadStream) {
    this.stdin = stdin;
    this.#waitsForever = stdin.isTTY === true;
    const lines = createInterface({ input: stdin });
    this.#lines = lines[Symbol.asyncIterator]();
    lines.on('line', () => this.#unreadLineCount++);
    stdin.on('data', (chunk) => {
      this.#chunkCount++;
      this.#endsInsideLine = /\P{Cc}$/u.test(String(chunk));
    });
    this.#close = () => {
      lines.close();
      stdin.destroy();
    };
  }

  /** Waits like {@link next}, but does not consume the line. */
  async hasLine(): Promise<boolean> {
    this.#peeked = await this.next();
    return this.#peeked !== null;
  }

  /** Returns null at the end of the input, or if the first line times out. */
  async next(): Promise<string | null> {
    const peeked = this.#peeked;
    this.#peeked = null;
    if (peeked !== null || this.#isClosed) return peeked;
    const line = this.#lines.next();
    const result = this.#waitsForever ? await line : await Promise.race([line, timeout(firstLineMilliseconds)]);
    this.#waitsForever = true;
    this.#unreadLineCount--;
    if (result?.done === false) return result.value;
    this.close();
    return null;
  }

  /** Like {@link next}, but on a terminal adds the lines that were pasted with the first, if `mayStartPaste` agrees. */
  async nextPaste(mayStartPaste: (line: string) => boolean): Promise<string | null> {
    const wasTypedAhead = this.#unreadLineCount > 0;
    const first = await this.next();
    if (first === null || !this.stdin.isTTY || wasTypedAhead || !mayStartPaste(first)) return first;
    await this.#awaitPause();
    const lines = [first];
    while (!this.#isClosed && (this.#unreadLineCount > 0 || this.#endsInsideLine))
      lines.push((await this.next()) ?? '');
    return lines.join('\n');
  }

  async #awaitPause(): Promise<void> {
    for (let seenCount = -1; seenCount !== this.#chunkCount; await nextTurn()) {
      seenCount = this.#chunkCount;
      await sleep(pasteGapMilliseconds);
    }
    if (!this.stdin.readable) return;
    // In line mode, the terminal withholds a last line that has no line break. Two turns include one read.
    this.stdin.setRawMode(true);
    await nextTurn();
    await nextTurn();
    this.stdin.setRawMode(false);
  }

  close(): void {
    if (!this.#isClosed) this.#close();
    this.#isClosed = true;
  }
}

function timeout(milliseconds: number): Promise<null> {
  return new Promise((resolve) => {
    setTimeout(() => resolve(null), milliseconds).unref();
  });
}
