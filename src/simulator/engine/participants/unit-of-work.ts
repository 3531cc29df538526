import type { WorkResult } from '../../programs/program.ts';
import type { ClientResult } from '../operations/pending-operation.ts';
import type { ServerCall } from '../operations/server-call.ts';

export interface CallSignal {
  readonly kind: 'call';
  readonly call: ServerCall;
  settle(result: ClientResult): void;
}

/** The next thing a program does: send a request, finish its unit of work, or throw. */
export type ProgramSignal =
  | CallSignal
  | { readonly kind: 'ended'; readonly end: WorkResult }
  | { readonly kind: 'failed'; readonly error: unknown };

/**
 * Runs one unit of work as a coroutine. The program awaits an ordinary promise for each request. The engine takes the
 * request from `next()` and decides when to settle that promise.
 */
export class UnitOfWork {
  readonly number: number;
  readonly #signals: ProgramSignal[] = [];
  #wake: (() => void) | null = null;

  constructor(number: number, start: (send: (call: ServerCall) => Promise<unknown>) => Promise<WorkResult>) {
    this.number = number;
    start((call) => this.#send(call)).then(
      (end) => this.#push({ kind: 'ended', end }),
      (error: unknown) => this.#push({ kind: 'failed', error }),
    );
  }

  async next(): Promise<ProgramSignal> {
    for (;;) {
      const signal = this.#signals.shift();
      if (signal) return signal;
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
  }

  #send(call: ServerCall): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#push({
        kind: 'call',
        call,
        settle: (result) => {
          if (result.kind === 'value') resolve(result.value);
          else if (result.kind === 'error') reject(result.error);
        },
      });
    });
  }

  #push(signal: ProgramSignal): void {
    this.#signals.push(signal);
    this.#wake?.();
    this.#wake = null;
  }
}
