import { type DatabaseServer, LimitExceeded } from '../../servers/postgres/database.ts';
import { SetupStopped } from '../../simulator/engine/scenario-failed.ts';
import type { RunStopped } from '../../simulator/trace/end-event.ts';

export interface LimitOptions {
  /** Polled at each event of a schedule. True abandons that schedule, and ends the search with a partial result. */
  readonly isOverdue?: (() => boolean) | undefined;
  /** Whether a memory or SQL limit ends the search with a partial result, instead of an error. */
  readonly endsAtLimit?: boolean;
}

/** Unwinds a run that has outlasted its time budget. */
export class RunOverdue extends Error {
  override readonly name = 'RunOverdue';
}

/** Returns a function to call at each event. It throws `RunOverdue` only once, so that the run can still be closed. */
export function createTimeCheck(isOverdue: LimitOptions['isOverdue']): () => void {
  let hasThrown = false;
  return () => {
    if (hasThrown || !isOverdue?.()) return;
    hasThrown = true;
    throw new RunOverdue();
  };
}

/** Ends a search in the middle of a schedule, and keeps what it has found. */
export class SearchLimiter {
  readonly server: DatabaseServer;
  readonly options: LimitOptions;
  /** Whether a schedule was abandoned. */
  isInterrupted = false;
  /** Not the error, whose stack would keep the states in memory. */
  exceededLimit: Pick<RunStopped, 'why' | 'limit'> | undefined;
  #isSearching = false;

  constructor(server: DatabaseServer, options: LimitOptions) {
    this.server = server;
    this.options = options;
  }

  readonly checkTime = createTimeCheck(() => this.#isSearching && this.options.isOverdue?.() === true);

  /** PostgreSQL's own check runs only during a query, and a search may get all its replies from the cache. */
  checkMemory(): void {
    if (this.options.endsAtLimit) this.server.checkMemory?.();
  }

  async search(work: () => Promise<void>): Promise<void> {
    this.#isSearching = true;
    try {
      await work();
    } catch (error) {
      if (!(error instanceof RunOverdue)) this.#recordLimit(error);
      this.isInterrupted = true;
    } finally {
      this.#isSearching = false;
    }
  }

  /** Runs the schedules that a report shows. The states are still in memory then. Returns null at a limit. */
  async findExample<T>(work: () => Promise<T>): Promise<T | null> {
    if (!this.options.endsAtLimit) return work();
    this.server.allowSpareMemory?.(true);
    try {
      return await work();
    } catch (error) {
      this.#recordLimit(error);
      return null;
    } finally {
      this.server.allowSpareMemory?.(false);
    }
  }

  /** Rethrows any other error. */
  #recordLimit(error: unknown): void {
    const reason = error instanceof SetupStopped ? error.reason : error;
    if (!this.options.endsAtLimit || !(reason instanceof LimitExceeded)) throw error;
    this.exceededLimit ??= { why: reason.limit, limit: reason.value };
  }
}
