import { clearLine } from './pager.js';

const refreshMilliseconds = 200;

/** Whether stderr can erase a line. */
export function hasStatusLine(): boolean {
  return process.stderr.isTTY && process.env.TERM !== 'dumb';
}

/** Shows progress on a terminal once a command has printed nothing for a while. */
export class StatusLine {
  #nextUpdateAt: number;
  #isShown = false;

  constructor(readonly silenceMilliseconds = 2000) {
    this.#nextUpdateAt = performance.now() + silenceMilliseconds;
  }

  update(text: () => string): void {
    if (!hasStatusLine() || performance.now() < this.#nextUpdateAt) return;
    process.stderr.write(clearLine + text());
    this.#isShown = true;
    this.#nextUpdateAt = performance.now() + refreshMilliseconds;
  }

  /** Call it before printing anything else. */
  clear(): void {
    if (this.#isShown) process.stderr.write(clearLine);
    this.#isShown = false;
    this.#nextUpdateAt = performance.now() + this.silenceMilliseconds;
  }
}
