import { createInterface } from 'node:readline';

/** Without this timeout, an open pipe that stays empty would hang the command. */
const firstLineMilliseconds = 3000;

/** Reads stdin line by line, from a file, a pipe or a terminal. */
export class LineInput {
  readonly #lines: AsyncIterator<string>;
  readonly #close: () => void;
  /** True on a terminal, and after the first line. */
  #waitsForever: boolean;
  #isClosed = false;
  #peeked: string | null = null;

  constructor(stdin: NodeJS.ReadStream) {
    this.#waitsForever = stdin.isTTY === true;
    const lines = createInterface({ input: stdin });
    this.#lines = lines[Symbol.asyncIterator]();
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
    if (result?.done === false) return result.value;
    this.close();
    return null;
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
