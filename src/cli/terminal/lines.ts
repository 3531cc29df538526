import { createInterface } from 'node:readline';

/** A pipe that nobody writes to would be waited for in vain. */
const firstLineMilliseconds = 3000;

/** The lines of a file, a pipe, or somebody who types them. */
export class Lines {
  readonly #lines: AsyncIterator<string>;
  readonly #close: () => void;
  /** Somebody at a terminal may take their time. */
  #isSure: boolean;
  #isOver = false;

  constructor(stdin: NodeJS.ReadStream) {
    this.#isSure = stdin.isTTY === true;
    const lines = createInterface({ input: stdin });
    this.#lines = lines[Symbol.asyncIterator]();
    this.#close = () => {
      lines.close();
      stdin.destroy();
    };
  }

  /** Null at the end, and where nobody writes anything. */
  async next(): Promise<string | null> {
    if (this.#isOver) return null;
    const line = this.#lines.next();
    const found = this.#isSure ? await line : await Promise.race([line, after(firstLineMilliseconds)]);
    this.#isSure = true;
    if (found?.done === false) return found.value;
    this.close();
    return null;
  }

  close(): void {
    if (!this.#isOver) this.#close();
    this.#isOver = true;
  }
}

function after(milliseconds: number): Promise<null> {
  return new Promise((resolve) => {
    setTimeout(() => resolve(null), milliseconds).unref();
  });
}
