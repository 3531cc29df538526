import { setLanguage } from '../../../common/messages/language.ts';
import { SetupAborted, UsageError } from '../../../common/model/errors.ts';
import type { PlaygroundContext } from '../../../course/playground/context.ts';
import type { PostgresEngine } from '../../../servers/engine.ts';
import { toEngineLimits, withoutScenarioTimeout } from '../../../servers/postgres/limit-options.ts';
import { Countdown } from './countdown.ts';
import { type Call, type FailureKind, type FromSimulator, SimulatorStopped, toEndReason } from './messages.ts';
import { type MethodName, playgroundMethods } from './methods.ts';
import type { SharedPostgres } from './shared-postgres.ts';

/**
 * How long an aborted call may keep using PostgreSQL. A search gets longer, because it still returns its partial
 * result.
 */
const graceSeconds = { run: 1, search: 10 };

/** One method call, from request to reply. */
export class RunningCall {
  readonly call: Call;
  readonly postgres: SharedPostgres;
  readonly send: (message: FromSimulator) => void;
  readonly #controller = new AbortController();
  #engine: Promise<PostgresEngine> | null = null;
  #release = () => {};
  /** The grace period timer; null until the call acquires PostgreSQL. */
  #graceTimer: Countdown | null = null;
  #isCancelled = false;

  constructor(call: Call, postgres: SharedPostgres, send: (message: FromSimulator) => void) {
    this.call = call;
    this.postgres = postgres;
    this.send = send;
  }

  async run(): Promise<void> {
    const { id, name, args, lang } = this.call;
    try {
      setLanguage(lang);
      // The types of `PlaygroundClient` guarantee a valid name and arguments.
      const method = playgroundMethods[name as MethodName] as (
        args: unknown,
        context: PlaygroundContext<unknown>,
      ) => unknown;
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
      this.send({ kind: 'failed', id, failure: this.#interruption() ?? this.#classifyFailure(error), detail });
    } finally {
      this.#graceTimer?.stop();
      this.#release();
    }
  }

  abort(): void {
    this.#controller.abort();
    this.#graceTimer?.restart();
  }

  async #waitForEngine(isSearch: boolean): Promise<PostgresEngine> {
    const { signal } = this.#controller;
    signal.throwIfAborted();
    const finished = new Promise<void>((resolve) => {
      this.#release = resolve;
    });
    const engine = await Promise.race([
      this.postgres.acquire(toEngineLimits(isSearch ? withoutScenarioTimeout({}) : {}), finished),
      new Promise<never>((_, reject) => signal.addEventListener('abort', () => reject(signal.reason))),
    ]);
    this.#graceTimer = new Countdown(isSearch ? graceSeconds.search : graceSeconds.run, () => {
      this.#isCancelled = true;
      this.postgres.discard();
      // Release PostgreSQL now, because the call may be slow to notice. This is safe: it cannot access the
      // replacement server.
      this.#release();
    });
    // Another call may have changed the language in the meantime.
    setLanguage(this.call.lang);
    return engine;
  }

  /**
   * Returns why the call was interrupted, if it was. The simulator treats an interruption as a PostgreSQL crash, so it
   * would report the wrong cause.
   */
  #interruption(): FailureKind | null {
    if (this.#isCancelled) return 'cancelled';
    const failure = this.#postgresFailure();
    return failure === 'memory' || failure === 'memory-limit' ? failure : null;
  }

  #classifyFailure(error: unknown): FailureKind {
    if (error instanceof UsageError || error instanceof SetupAborted) return 'scenario';
    if (this.#controller.signal.aborted) return 'cancelled';
    const reason = toEndReason(error);
    if (error instanceof SimulatorStopped || reason === 'memory') return reason;
    return this.#postgresFailure() ?? 'bug';
  }

  /** A failure of PostgreSQL concerns this call only if the call has acquired it. */
  #postgresFailure(): FailureKind | null {
    const hasAcquired = this.#graceTimer !== null;
    return hasAcquired ? this.postgres.failure : null;
  }
}
