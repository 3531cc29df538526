import type { SentStatement } from '../../servers/wire/postgres-proxy/proxy-event.ts';
import type { Clock } from '../model/clock.ts';
import type { Failure, RecordedFailure } from '../model/failure.ts';

/** These limits bound memory use if a request fails in a tight loop. The newest failures are kept. */
const limits = { failures: 500, textLength: 10_000 };

/** "Current transaction is aborted" only follows from an earlier error. */
const inFailedTransaction = '25P02';

export class FailureLog {
  private readonly clock: Clock;
  readonly #failures: RecordedFailure[] = [];

  constructor(clock: Clock) {
    this.clock = clock;
  }

  record(failure: Failure, { text, parameters }: SentStatement = { text: '', parameters: [] }): void {
    if (failure.kind === 'statement' && failure.code === inFailedTransaction) return;
    // Copy each parameter, because it is a view that would keep the whole network buffer alive.
    const sent = {
      text: text.slice(0, limits.textLength),
      parameters: parameters.map((parameter) => Buffer.from(parameter.subarray(0, limits.textLength))),
    };
    this.#failures.push({ failure, sent, at: this.clock.now() });
    if (this.#failures.length > limits.failures) this.#failures.shift();
  }

  /** The failures since the last `drain` call, oldest first. */
  get all(): readonly RecordedFailure[] {
    return this.#failures;
  }

  drain(): RecordedFailure[] {
    return this.#failures.splice(0);
  }
}
