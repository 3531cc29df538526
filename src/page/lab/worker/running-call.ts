import type { PostgresEngine } from '../../../app/engine.js';
import { NothingPlayed, UsageError } from '../../../app/errors.js';
import type { LabContext } from '../../../app/lab/context.js';
import { labMethods, type MethodName } from '../../../app/lab/methods.js';
import { toEngineLimits, withoutScenarioTimeout } from '../../../app/limits.js';
import { setLanguage } from '../../../app/words.js';
import { Countdown } from './countdown.js';
import { type Call, Ended, type FailureKind, type FromSimulator, reasonOf } from './messages.js';
import type { SharedPostgres } from './shared-postgres.js';

/** How long an aborted call may keep PostgreSQL. A search needs longer, because it still returns what it has found. */
const graceSeconds = { run: 1, search: 10 };

/** One call of a method, from its message to its reply. */
export class RunningCall {
  readonly #controller = new AbortController();
  #engine: Promise<PostgresEngine> | null = null;
  #endTurn = () => {};
  /** Null until the call gets PostgreSQL. */
  #grace: Countdown | null = null;
  #isCancelled = false;

  constructor(
    readonly call: Call,
    readonly postgres: SharedPostgres,
    readonly send: (message: FromSimulator) => void,
  ) {}

  async run(): Promise<void> {
    const { id, name, args, lang } = this.call;
    try {
      setLanguage(lang);
      // The types of LabClient have checked the name and the arguments.
      const method = labMethods[name as MethodName] as (args: unknown, context: LabContext<unknown>) => unknown;
      const value = await method(args, {
        lang,
        signal: this.#controller.signal,
        engine: (options) => (this.#engine ??= this.#waitForEngine(options !== undefined)),
        onProgress: (progress) => this.send({ kind: 'progress', id, value: progress }),
      });
      const failure = this.#interruption();
      this.send(failure ? { kind: 'failed', id, failure, detail: '' } : { kind: 'result', id, value });
    } catch (error) {
      const detail = error instanceof Error ? error.message : String(error);
      this.send({ kind: 'failed', id, failure: this.#interruption() ?? this.#kindOf(error), detail });
    } finally {
      this.#grace?.stop();
      this.#endTurn();
    }
  }

  abort(): void {
    this.#controller.abort();
    this.#grace?.restart();
  }

  async #waitForEngine(isSearch: boolean): Promise<PostgresEngine> {
    const { signal } = this.#controller;
    signal.throwIfAborted();
    const finished = new Promise<void>((resolve) => {
      this.#endTurn = resolve;
    });
    const engine = await Promise.race([
      this.postgres.takeTurn(toEngineLimits(isSearch ? withoutScenarioTimeout({}) : {}), finished),
      new Promise<never>((_, reject) => signal.addEventListener('abort', () => reject(signal.reason))),
    ]);
    this.#grace = new Countdown(isSearch ? graceSeconds.search : graceSeconds.run, () => {
      this.#isCancelled = true;
      this.postgres.discard();
      // The call may be far from its next statement, and it cannot reach the next PostgreSQL.
      this.#endTurn();
    });
    // Another call may have changed it meanwhile.
    setLanguage(this.call.lang);
    return engine;
  }

  /** The core takes these for a crash of PostgreSQL, so its result or message would name a wrong cause. */
  #interruption(): FailureKind | null {
    if (this.#isCancelled) return 'cancelled';
    const failure = this.#grace && this.postgres.failure;
    return failure === 'memory' || failure === 'memory-limit' ? failure : null;
  }

  #kindOf(error: unknown): FailureKind {
    if (error instanceof UsageError || error instanceof NothingPlayed) return 'scenario';
    if (this.#controller.signal.aborted) return 'cancelled';
    const reason = reasonOf(error);
    if (error instanceof Ended || reason === 'memory') return reason;
    return (this.#grace && this.postgres.failure) ?? 'bug';
  }
}
