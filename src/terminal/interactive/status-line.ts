import { excerpt } from '../../common/text/excerpt.ts';
import { writeStderr } from '../stderr.ts';
import { clearLine } from './pager.ts';

const refreshMilliseconds = 200;
const tickMilliseconds = 250;
/** For the command and the status. */
const reservedRows = 2;
/** The terminal prints it after the status, and must not wrap then. */
const interruptEcho = '^C';

/** Whether stderr can erase a line. */
export function hasStatusLine(): boolean {
  return process.stderr.isTTY && process.env.TERM !== 'dumb';
}

export interface StatusOptions {
  /**
   * How long the command must be silent before progress is shown. With 0, progress is shown immediately, regardless of
   * other output.
   */
  readonly silenceMilliseconds?: number;
  /** The interval between progress lines if stderr cannot erase a line. By default, none are printed. */
  readonly logMilliseconds?: number;
  /** Whether to skip a progress line that repeats the previous one. */
  readonly logsOnlyChanges?: boolean;
}

/** Returns null while there is nothing to show. */
type StatusText = () => string | null;

/** The progress of every command: one line on stderr, which is redrawn and finally erased. */
export class StatusLine {
  readonly #silenceMilliseconds: number;
  readonly #logInterval: number;
  readonly #logsOnlyChanges: boolean;
  #lastLine: string | null = null;
  #nextDrawAt: number;
  #nextLogAt: number;
  #isShown = false;
  #pinnedCount = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor({
    silenceMilliseconds = 2000,
    logMilliseconds = Number.POSITIVE_INFINITY,
    logsOnlyChanges = false,
  }: StatusOptions = {}) {
    this.#silenceMilliseconds = silenceMilliseconds;
    this.#logInterval = logMilliseconds;
    this.#logsOnlyChanges = logsOnlyChanges;
    this.#nextDrawAt = performance.now() + silenceMilliseconds;
    this.#nextLogAt = performance.now() + logMilliseconds;
  }

  /** Calls `text` only if a line is due, so a loop may call this often. */
  update(text: StatusText): void {
    const now = performance.now();
    if (now < (hasStatusLine() ? this.#nextDrawAt : this.#nextLogAt)) return;
    const line = text();
    if (line === null) return;
    if (hasStatusLine()) {
      process.stderr.write(clearLine + fitToWidth(line, (process.stderr.columns || 80) - interruptEcho.length));
      this.#isShown = true;
    } else if (!this.#logsOnlyChanges || line !== this.#lastLine) writeStderr(`${line}\n`);
    this.#lastLine = line;
    this.#nextDrawAt = now + refreshMilliseconds;
    this.#nextLogAt = now + this.#logInterval;
  }

  /** Replaces the line at once, for a phase that will not update it. */
  show(line: string): void {
    this.#nextDrawAt = 0;
    this.update(() => line);
  }

  /**
   * Shows lines above the status, until it is cleared. They must fit the width. Lines from the middle are left out if the
   * terminal is too short, because what scrolls away cannot be erased.
   */
  pin(lines: readonly string[]): void {
    if (!hasStatusLine()) return;
    this.clear();
    const room = Math.max(1, (process.stderr.rows || 24) - reservedRows);
    const headCount = Math.floor(room / 2);
    const shownLines = lines.length > room ? lines.toSpliced(headCount, lines.length - room + 1, '…') : lines;
    process.stderr.write(shownLines.map((line) => `${line}\n`).join(''));
    this.#pinnedCount = shownLines.length;
  }

  /** Updates the line periodically until {@link end} is called. */
  autoRefresh(text: StatusText): this {
    this.#timer = setInterval(() => this.update(text), tickMilliseconds).unref();
    return this;
  }

  /** Call it before printing anything else. */
  clear(): void {
    if (this.#isShown) process.stderr.write(clearLine);
    if (this.#pinnedCount > 0) process.stderr.write(`\r\u001b[${this.#pinnedCount}A\u001b[J`);
    this.#isShown = false;
    this.#pinnedCount = 0;
    this.#nextDrawAt = performance.now() + this.#silenceMilliseconds;
    if (this.#silenceMilliseconds > 0) this.#nextLogAt = performance.now() + this.#logInterval;
  }

  end(): void {
    clearInterval(this.#timer);
    this.clear();
  }
}

/** Truncates the line, because a wrapped line could not be erased. */
function fitToWidth(line: string, width: number): string {
  return line.length <= width ? line : excerpt(line, width - 1, { furtherCharacters: () => '…' });
}
