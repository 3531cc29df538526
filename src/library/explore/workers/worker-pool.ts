// Starts workers when a search needs them, and stops them before all processes together exceed the memory limit.

import { limits } from '../../../common/base/limits.ts';
import { sum } from '../../../common/base/sum.ts';
import { currentLanguage } from '../../../common/messages/language.ts';
import { SetupAborted } from '../../../common/model/errors.ts';
import { escapeMultiline } from '../../../common/text/visible.ts';
import type { SubtestWorker, WorkerListener } from './worker-process.ts';

export interface PoolOptions {
  /** The greatest number of workers, besides the main process. */
  readonly size: number;
  start(listener: WorkerListener): SubtestWorker;
  /** The resident memory of the main process. */
  readOwnBytes(): number;
  /** How much all processes may hold together, if they hold `usedBytes` now. */
  findMaxBytes(usedBytes: number): number;
  /** A worker has become idle, or has been stopped. */
  onChange(): void;
}

/** The main process and the workers grow between two reports. */
const usableShare = 0.95;

export class WorkerPool {
  readonly options: PoolOptions;
  readonly workers: SubtestWorker[] = [];
  /** If memory was short, how many processes it left room for, with the main one. */
  affordableCount: number | null = null;
  #size: number;
  #failure: SetupAborted | null = null;
  readonly #stops: Promise<void>[] = [];

  constructor(options: PoolOptions) {
    this.options = options;
    this.#size = options.size;
  }

  /** Starts workers until there are `count`, as far as the size and the memory allow. */
  grow(count: number): void {
    while (this.workers.length < Math.min(count, this.#size)) {
      const sizes = this.#listSizes();
      // The next worker is likely to become as large as the largest process.
      const expectedBytes = (sizes.length + 1) * Math.max(limits.explore.bytesPerWorker, ...sizes);
      if (expectedBytes > this.#findMaxBytes(sizes)) this.#limitToCurrent();
      else this.#start();
    }
  }

  /** The main process alone can finish any search that one worker can, so the others give way. */
  shrinkToFit(): void {
    while (this.workers.length > 0) {
      const sizes = this.#listSizes();
      if (sum(sizes) <= this.#findMaxBytes(sizes)) return;
      const worker = this.workers.find(({ isIdle }) => isIdle) ?? this.workers.at(-1);
      if (worker) this.#remove(worker);
      this.#limitToCurrent();
    }
  }

  /** @throws SetupAborted if a worker has died. */
  checkHealth(): void {
    if (this.#failure) throw this.#failure;
  }

  async close(): Promise<void> {
    this.#size = 0;
    for (const worker of [...this.workers]) this.#remove(worker);
    await Promise.all(this.#stops);
  }

  #start(): void {
    try {
      const worker: SubtestWorker = this.options.start({
        onChange: () => this.options.onChange(),
        onSpawnFailure: () => {
          this.#remove(worker);
          this.#size = this.workers.length;
        },
        onDeath: (how, stderr) => {
          this.#remove(worker);
          this.#size = 0;
          this.#failure ??= describeDeath(how, stderr);
        },
      });
      this.workers.push(worker);
    } catch {
      // The system or Node's permission model refuses another process.
      this.#size = this.workers.length;
    }
  }

  #remove(worker: SubtestWorker): void {
    this.workers.splice(this.workers.indexOf(worker), 1);
    this.#stops.push(worker.stop());
  }

  #limitToCurrent(): void {
    this.#size = this.workers.length;
    this.affordableCount = this.workers.length + 1;
  }

  #listSizes(): number[] {
    return [this.options.readOwnBytes(), ...this.workers.map(({ bytes }) => bytes)];
  }

  #findMaxBytes(sizes: readonly number[]): number {
    return usableShare * this.options.findMaxBytes(sum(sizes));
  }
}

function describeDeath(how: string, stderr: string): SetupAborted {
  const isCode = /^\d/.test(how);
  const [errorLine] = /^(?:\w*Error|FATAL ERROR)\b.*$/m.exec(stderr) ?? [];
  const detail = errorLine ? `\n  ${escapeMultiline(errorLine.trim())}` : '';
  const text = {
    en: `a worker of the search ended unexpectedly (${isCode ? 'exit code' : 'signal'} ${how}), so there is no verdict.${detail}\nIf that happens again, search with one worker.`,
    ru: `воркер перебора неожиданно завершился (${isCode ? 'код выхода' : 'сигнал'} ${how}), поэтому вердикта нет.${detail}\nЕсли это повторится, запустите перебор с одним воркером.`,
  };
  return new SetupAborted(text[currentLanguage()]);
}
