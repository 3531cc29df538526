import { clearLine } from './pager.js';

const silenceMilliseconds = 2000;
const refreshMilliseconds = 200;

/** Says on a terminal how far work has come that has printed nothing for a while. */
export class StatusLine {
  #due = performance.now() + silenceMilliseconds;
  #isShown = false;

  update(text: () => string): void {
    if (!process.stderr.isTTY || process.env.TERM === 'dumb' || performance.now() < this.#due) return;
    process.stderr.write(clearLine + text());
    this.#isShown = true;
    this.#due = performance.now() + refreshMilliseconds;
  }

  /** Call it before printing anything else. */
  clear(): void {
    if (this.#isShown) process.stderr.write(clearLine);
    this.#isShown = false;
    this.#due = performance.now() + silenceMilliseconds;
  }
}
