// The workers of one search. Only a search that may use several loads this file.

import { limits } from '../../../common/base/limits.ts';
import { nodeHost } from '../../../common/platform/node/host.ts';
import { readUsableBytes } from '../../../common/platform/node/machine.ts';
import { listCurrentModules } from '../../../javascript/scope/loaded-module.ts';
import { type LimitOptions, toEngineLimits, withoutScenarioTimeout } from '../../../servers/postgres/limit-options.ts';
import type { SearchFiles, WorkerSetup } from './messages.ts';
import { SubtestScheduler } from './subtest-scheduler.ts';
import { WorkerPool } from './worker-pool.ts';
import { WorkerProcess } from './worker-process.ts';

export interface WorkerSettings extends SearchFiles {
  /** It includes the main process. */
  readonly count: number;
  readonly limits: LimitOptions;
  /** Called before each worker starts. */
  readonly onStart?: (() => unknown) | undefined;
  /** Called at the end, if the memory left room for fewer workers than the search could have used. */
  readonly onShortage?: ((affordableCount: number) => void) | undefined;
}

const pollMilliseconds = 50;

/** Create it within the scope of the modules. */
export class SearchWorkers {
  readonly settings: WorkerSettings;
  readonly signal: AbortSignal;
  readonly scheduler: SubtestScheduler;
  readonly #pool: WorkerPool;
  #nextPoll = nodeHost.milliseconds() + limits.explore.workerDelayMilliseconds;

  constructor(settings: WorkerSettings, search: Pick<WorkerSetup, 'bound' | 'maxSchedules'>, signal: AbortSignal) {
    this.settings = settings;
    this.signal = signal;
    const { count, file, modules, entries } = settings;
    const { statementTimeout, memoryLimit, maxRows } = settings.limits;
    const workerLimits = withoutScenarioTimeout({ statementTimeout, memoryLimit, maxRows });
    const { residentBytes = limits.engine.residentBytes } = toEngineLimits(workerLimits);
    this.#pool = new WorkerPool({
      size: count - 1,
      start: (listener) => {
        settings.onStart?.();
        return new WorkerProcess({ ...search, file, modules, entries, limits: workerLimits }, listener);
      },
      readOwnBytes: nodeHost.residentBytes,
      findMaxBytes: (usedBytes) => Math.min(residentBytes, readUsableBytes(usedBytes)),
      onChange: () => this.scheduler.dispatch(),
    });
    this.scheduler = new SubtestScheduler(listCurrentModules(), this.#pool);
    signal.addEventListener('abort', this.#closePool);
  }

  /**
   * Call it between schedules.
   * @throws SetupAborted if a worker has died.
   */
  poll(): void {
    if (this.signal.aborted) return;
    this.#pool.checkHealth();
    if (nodeHost.milliseconds() < this.#nextPoll) return;
    this.scheduler.poll();
    this.#nextPoll = nodeHost.milliseconds() + pollMilliseconds;
  }

  /** Returns the result of the search once no worker is left. */
  async finish<Result>(search: Promise<Result>): Promise<Result> {
    try {
      const result = await search;
      // A signal to the whole group ends a worker that has not installed its handlers yet.
      if (!this.signal.aborted) this.#pool.checkHealth();
      if (this.#pool.affordableCount !== null) this.settings.onShortage?.(this.#pool.affordableCount);
      return result;
    } finally {
      this.signal.removeEventListener('abort', this.#closePool);
      await this.#closePool();
    }
  }

  readonly #closePool = () => this.#pool.close();
}
