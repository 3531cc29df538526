import { IMPLICIT_COMMIT, NEXT_LINE, type Operation } from '../../../common/model/names.ts';
import { matchesSite } from '../../../common/model/operation-site.ts';
import type { StopCondition } from '../../scenario/steps/world/run.ts';

/** Pause before a given operation, or before the program's next request. The last form also stops at an implicit commit. */
export type Pause = Exclude<StopCondition, 'idle'> | 'next' | 'next-or-implicit-commit';

/** Counts a program's operations until it reaches a pause. */
export class PauseCounter {
  readonly until: Pause;
  #occurrences = 0;

  constructor(until: Pause) {
    this.until = until;
  }

  get awaitsImplicitCommit(): boolean {
    const { until } = this;
    return typeof until === 'object' ? until.operation === IMPLICIT_COMMIT : until === 'next-or-implicit-commit';
  }

  /** Counts an operation and returns whether to pause before it. */
  reaches(operation: Operation, codeLine?: number, startsLine = false): boolean {
    const { until } = this;
    if (typeof until !== 'object') return true;
    if (until.operation === NEXT_LINE) return startsLine;
    if (!matchesSite(until, { operation, codeLine })) return false;
    this.#occurrences++;
    return this.#occurrences === until.occurrence;
  }
}
