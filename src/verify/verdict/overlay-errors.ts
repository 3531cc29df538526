import type { Hint } from '../model/hint.ts';
import type { ScheduleResult } from '../model/result.ts';
import { CannotVerify } from '../model/setup-error.ts';
import { scheduleSeverity, wouldFail } from './severity.ts';

/**
 * Once a command has printed an error that file protection may have caused, no failure counts against the service. A
 * service that recovers from the error can still pass.
 */
export class OverlayErrors {
  #line: string | null = null;
  #isHarmlessInBaseline = false;

  record(line: string): void {
    this.#line ??= line;
  }

  /** Call it when the baseline has been recorded. Returns the note on an error that it survived. */
  endBaseline(): Hint[] {
    this.#isHarmlessInBaseline = this.#line !== null;
    return this.#line === null ? [] : [{ kind: 'overlay-error', line: this.#line }];
  }

  /** Returns the error that must end the verification, if the result would blame the service. */
  findObjection(result: ScheduleResult): CannotVerify | null {
    const mayCauseWarning = scheduleSeverity(result) === 'warning' && !this.#isHarmlessInBaseline;
    return wouldFail(result) || mayCauseWarning ? this.#createError() : null;
  }

  /** Replaces a setup error, which may follow from the refused operation. */
  explain(error: unknown): unknown {
    return (error instanceof CannotVerify && this.#createError()) || error;
  }

  #createError(): CannotVerify | null {
    return this.#line === null ? null : new CannotVerify({ kind: 'overlay-error' }, [this.#line]);
  }
}
