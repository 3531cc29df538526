import { setTimeout as sleep } from 'node:timers/promises';
import { escapeControlChars } from '../common/text/visible.ts';
import { checkMilliseconds } from './checks.ts';

const defaultTimeout = 10_000;
const pollMilliseconds = 2;
const maxProblems = 5;

interface Wait {
  /** The text that follows "waiting for" in an error message. */
  readonly goal: string;
  /** The user's `timeout` option, not validated yet. */
  readonly timeout: unknown;
  isDone(): boolean;
  /** What happened instead, one sentence per line. */
  describe(): readonly string[];
}

/** Runs the waits of one server, and remembers the problems that may explain a timeout. */
export class Monitor {
  readonly #timeout: number;
  readonly #problems = new Set<string>();
  #isClosed = false;

  constructor(waitTimeout: unknown = defaultTimeout) {
    this.#timeout = checkMilliseconds('waitTimeout', waitTimeout);
  }

  addProblem(text: string): void {
    if (this.#problems.size < maxProblems) this.#problems.add(text);
  }

  addBug(error: unknown): void {
    this.addProblem(`A bug in inbox-sim closed a connection: ${error}`);
  }

  assertOpen(method: string): void {
    if (this.#isClosed) throw new Error(`Cannot call ${method}() after the server was closed.`);
  }

  close(): void {
    this.#isClosed = true;
  }

  /** Polls, because a check after every event would slow down a busy server. */
  async wait({ goal, timeout = this.#timeout, isDone, describe }: Wait): Promise<void> {
    const deadline = performance.now() + checkMilliseconds('timeout', timeout);
    const explain = (summary: string) => [summary, ...describe(), ...this.#problems].map(escapeControlChars).join('\n');
    while (!isDone()) {
      if (this.#isClosed) throw new Error(explain(`The server was closed while waiting for ${goal}.`));
      if (performance.now() >= deadline)
        throw new TimeoutError(explain(`Timed out after ${timeout} ms waiting for ${goal}.`));
      await sleep(pollMilliseconds);
    }
  }
}

class TimeoutError extends Error {
  override readonly name = 'TimeoutError';
}
