import { spawn } from '@lydell/node-pty';
import { bin } from './built.ts';
import { Terminal, type TerminalOptions, terminalEnvironment } from './terminal.ts';

/** The built command line in a new process, on a pseudo-terminal. */
export class OnTerminal extends Terminal {
  readonly #pty: ReturnType<typeof spawn>;
  readonly #ended: Promise<number>;

  constructor(args: readonly string[], options: TerminalOptions, script = bin) {
    super();
    const { cwd, columns = 80 } = options;
    const env = terminalEnvironment(options);
    this.#pty = spawn(process.execPath, [script, ...args], { cols: columns, rows: 24, cwd, env });
    this.#pty.onData((text) => this.see(text));
    this.#ended = new Promise((resolve) => this.#pty.onExit(({ exitCode }) => resolve(exitCode)));
    void this.#ended.then(() => this.close());
  }

  press(keys: string): void {
    this.#pty.write(keys);
  }

  resize(columns: number, rows: number): void {
    this.#pty.resize(columns, rows);
  }

  /** The exit code, once the program has ended. */
  get ended(): Promise<number> {
    return this.#ended;
  }

  kill(): void {
    this.#pty.kill();
  }
}
