import { writeStderr } from '../../stderr.js';
import { hasStatusLine, StatusLine } from '../../terminal/status-line.js';

const tickMilliseconds = 250;
/** A log gets a line after this much silence, in place of the status line. */
const logMilliseconds = 10_000;

/** Says on stderr which step is playing while the report is silent. */
export class RunProgress {
  readonly #status = new StatusLine();
  readonly #timer: NodeJS.Timeout;
  #text: (() => string) | null = null;
  #silentSince = performance.now();

  /** An own program has a status line of its own, which a tick would overwrite. */
  constructor(hasOwnProgram: boolean) {
    this.#timer = setInterval(() => (hasOwnProgram && hasStatusLine()) || this.#show(), tickMilliseconds).unref();
  }

  update(text: () => string): void {
    this.#text = text;
    this.#show();
  }

  /** Call it before printing anything else. */
  clear(): void {
    this.#status.clear();
    this.#silentSince = performance.now();
  }

  end(): void {
    clearInterval(this.#timer);
    this.clear();
  }

  #show(): void {
    if (this.#text === null) return;
    this.#status.update(this.#text);
    if (hasStatusLine() || performance.now() - this.#silentSince < logMilliseconds) return;
    writeStderr(`${this.#text()}\n`);
    this.clear();
  }
}
