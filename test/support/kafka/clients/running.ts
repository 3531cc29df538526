import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { expect, onTestFailed, onTestFinished } from 'vitest';

/** The polling interval and timeout. A JVM on a busy machine needs most of this time. */
export const pollOptions = { interval: 20, timeout: 50_000 };

/**
 * A process controlled through a line protocol. It is killed when the test ends, and its output is printed if the test
 * fails.
 */
export class Running {
  readonly lines: string[] = [];
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #closed: Promise<unknown[]>;

  constructor(name: string, [command, ...args]: readonly string[], env: NodeJS.ProcessEnv = {}) {
    this.#child = spawn(command!, args, { env: { ...process.env, ...env } });
    this.#closed = once(this.#child, 'close');
    const transcript: string[] = [];
    createInterface({ input: this.#child.stdout }).on('line', (line) => this.lines.push(line) && transcript.push(line));
    createInterface({ input: this.#child.stderr }).on('line', (line) => transcript.push(line));
    onTestFinished(() => this.kill());
    onTestFailed(() => {
      console.error([`${name} printed:`, ...transcript.slice(-60).map((line) => line.slice(0, 400))].join('\n  '));
    });
  }

  write(line: string): void {
    this.#child.stdin.write(`${line}\n`);
  }

  /** Waits for the first line that matches, from the line `from` on. */
  async line(pattern: RegExp, from = 0): Promise<string> {
    const find = () => this.lines.slice(from).find((line) => pattern.test(line));
    await expect.poll(() => find() ?? this.#child.exitCode, { ...pollOptions, message: `${pattern}` }).not.toBeNull();
    if (find() === undefined) await this.#closed;
    expect(find(), `a line with ${pattern} before the exit`).toBeDefined();
    return find()!;
  }

  /** Ends the input, and returns the exit code. */
  async end(): Promise<unknown> {
    this.#child.stdin.end();
    return (await this.#closed)[0];
  }

  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    this.#child.kill(signal);
    await this.#closed;
  }
}
