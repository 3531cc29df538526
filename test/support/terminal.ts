import { PassThrough, Writable } from 'node:stream';
import { onTestFinished } from 'vitest';
import { pathWithInboxSim, runHere } from './cli.ts';

export interface TerminalOptions {
  readonly cwd: string;
  readonly columns?: number;
  /** Only for a simulated terminal. */
  readonly rows?: number;
  /** Where the program keeps its progress. */
  readonly state?: string;
  readonly env?: NodeJS.ProcessEnv;
}

/** The environment of a command on a terminal. */
export function terminalEnvironment({ cwd, state = cwd, env }: TerminalOptions): NodeJS.ProcessEnv {
  const PATH = pathWithInboxSim;
  // Node cannot open a socket on Windows without SystemRoot, and node-pty does not add it.
  const { HOME, SystemRoot, WT_SESSION } = process.env;
  const windows = process.platform === 'win32' && { SystemRoot, WT_SESSION };
  return { PATH, HOME, TERM: 'xterm', LANG: 'en_US.UTF-8', XDG_STATE_HOME: state, ...windows, ...env };
}

/** A terminal from the user's side: read its text and press keys. */
export abstract class Terminal {
  #shown = '';
  #raw = '';
  #isClosed = false;
  #waiting: (() => void) | null = null;

  abstract press(keys: string): void;

  protected see(text: string): void {
    this.#shown += text;
    this.#raw += text;
    this.#waiting?.();
  }

  protected close(): void {
    this.#isClosed = true;
    this.#waiting?.();
  }

  /** Waits for `pattern`, and returns the output since the last call, with colors stripped and LF line endings. */
  async shown(pattern: RegExp): Promise<string> {
    while (!pattern.test(plain(this.#shown))) {
      if (this.#isClosed) throw new Error(`The program ended without printing ${pattern}:\n${plain(this.#shown)}`);
      await new Promise<void>((resolve) => {
        this.#waiting = resolve;
      });
    }
    const text = plain(this.#shown);
    this.#shown = '';
    return text;
  }

  /** Chooses the menu entry that is `down` lines below the first. */
  choose(down: number): void {
    this.press(`${'\u001b[B'.repeat(down)}\r`);
  }

  /** The whole output, including control sequences. */
  get raw(): string {
    return this.#raw;
  }
}

function plain(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the escape sequences are what is taken away.
  return text.replace(/\u001b\[[\d;?]*[A-Za-z]/g, '').replaceAll('\r\n', '\n');
}

/**
 * Runs a command in the test's process, on a simulated terminal. It shares PostgreSQL with `cli()`, which waits until
 * the command has ended. Use `OnTerminal` for signals and for commands that start other programs.
 */
export class SimulatedTerminal extends Terminal {
  readonly ended: Promise<number>;
  readonly #keyboard = new Keyboard();
  /** The listeners that existed before the command started. */
  readonly #listeners = process.listeners('beforeExit');
  #isOver = false;

  constructor(args: readonly string[], options: TerminalOptions) {
    super();
    const screen = new Screen(options.columns ?? 80, options.rows ?? 24, (text) => this.see(text));
    const streams = { stdin: this.#keyboard, stdout: screen, stderr: screen };
    this.ended = runHere(args, streams, { cwd: options.cwd, env: terminalEnvironment(options) }).finally(() => {
      this.#isOver = true;
    });
    // A test that fails halfway must not keep the next command waiting.
    onTestFinished(() => this.#leave());
  }

  press(keys: string): void {
    this.#keyboard.press(keys);
    if (keys.endsWith('\u0004')) void this.#exitWhenClosed();
  }

  /** A real process exits when its input is closed and it is idle. This one keeps running and only emits the event. */
  async #exitWhenClosed(): Promise<void> {
    while (!this.#keyboard.isPaused() && !this.#isOver) await new Promise((resolve) => setImmediate(resolve));
    this.#exit();
  }

  #exit(): void {
    for (const listener of process.listeners('beforeExit')) {
      if (!this.#listeners.includes(listener)) listener(0);
    }
  }

  async #leave(): Promise<void> {
    while (!this.#isOver) {
      this.#keyboard.press(this.#keyboard.isRaw ? '\u0003' : '\u0004');
      this.#exit();
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  }
}

class Keyboard extends PassThrough {
  readonly isTTY = true;
  isRaw = false;

  setRawMode(isRaw: boolean): this {
    this.isRaw = isRaw;
    return this;
  }

  press(keys: string): void {
    if (this.writableEnded) return;
    if (this.isRaw) this.write(keys);
    else if (keys === '\u0004') this.end();
    else if (keys.endsWith('\r')) this.write(keys.replaceAll('\r', '\n'));
    else throw new Error('The program has not asked for single keys: a terminal would wait for the end of the line.');
  }
}

class Screen extends Writable {
  readonly columns: number;
  readonly rows: number;
  readonly see: (text: string) => void;
  readonly isTTY = true;
  /** Node checks this property, so that a piped stream does not end the standard output. */
  readonly _isStdio = true;

  constructor(columns: number, rows: number, see: (text: string) => void) {
    super({ decodeStrings: false });
    this.columns = columns;
    this.rows = rows;
    this.see = see;
  }

  getColorDepth(): number {
    return 4;
  }

  override _write(text: Buffer | string, _encoding: string, done: () => void): void {
    this.see(text.toString());
    done();
  }
}
