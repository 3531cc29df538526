// Runs tasks on one or more PostgreSQL servers, with the result that one server would give. The tasks share this thread, and
// each server has its own, so one task can compute while the others wait for replies.

import { platform } from '#platform';
import { limits } from '../../common/base/limits.js';
import type { DatabaseServer } from '../../servers/postgres/database.js';

/** It may wait for an earlier task. Once `signal` aborts, it should end soon. */
export type Task<Result> = (server: DatabaseServer, signal: AbortSignal) => Promise<Result>;

export interface OrderOptions<Result> {
  /** Aborts every task. The first unfinished one is still asked for its result. */
  readonly signal?: AbortSignal | undefined;
  /** Whether the later tasks do not matter. That also holds after a task that throws. */
  isFinal(result: Result): boolean;
  /** Called from time to time while tasks are waiting. A server that it returns is closed at the end. */
  openServer(): DatabaseServer | null;
}

/** Returns the results of the tasks, up to the first final one. `server` is idle afterwards. */
export async function runInOrder<Result>(
  tasks: readonly Task<Result>[],
  server: DatabaseServer,
  options: OrderOptions<Result>,
): Promise<Result[]> {
  const queue = new TaskQueue(tasks, options);
  const extraServers: DatabaseServer[] = [];
  const offerServer = () => {
    const extraServer = queue.waitingCount >= limits.grading.tasksPerServer ? options.openServer() : null;
    if (extraServer) {
      extraServers.push(extraServer);
      // A task must not wait for the start. A server that cannot start gets none.
      extraServer.reset().then(
        () => queue.serve(extraServer),
        () => {},
      );
    }
    cancelTimer = platform.host.setTimer(limits.grading.millisecondsPerServer, offerServer);
  };
  let cancelTimer = platform.host.setTimer(limits.grading.millisecondsPerServer, offerServer);
  try {
    await queue.serve(server);
    return await queue.collectResults();
  } finally {
    cancelTimer();
    await Promise.all(extraServers.map((extraServer) => extraServer.close()));
  }
}

class TaskQueue<Result> {
  readonly #started: { readonly result: Promise<Result>; readonly controller: AbortController }[] = [];
  /** The number of tasks that matter, as far as is known. */
  #neededCount: number;

  constructor(
    readonly tasks: readonly Task<Result>[],
    readonly options: OrderOptions<Result>,
  ) {
    this.#neededCount = tasks.length;
  }

  get waitingCount(): number {
    return this.#neededCount - this.#started.length;
  }

  /** Runs one waiting task after another, until none is left. It never rejects. */
  async serve(server: DatabaseServer): Promise<void> {
    const { signal, isFinal } = this.options;
    for (;;) {
      const index = this.#started.length;
      const task = this.tasks[index];
      if (!task || index >= this.#neededCount) return;
      const controller = new AbortController();
      const abort = () => controller.abort();
      if (signal?.aborted) abort();
      signal?.addEventListener('abort', abort);
      const result = task(server, controller.signal);
      this.#started.push({ result, controller });
      if (await result.then(isFinal, () => true)) this.#dropAfter(index);
      signal?.removeEventListener('abort', abort);
    }
  }

  /** Call it when no task is waiting. */
  async collectResults(): Promise<Result[]> {
    const results: Result[] = [];
    for (const started of this.#started) {
      const result = await started.result;
      results.push(result);
      if (this.options.isFinal(result)) break;
    }
    return results;
  }

  #dropAfter(index: number): void {
    this.#neededCount = Math.min(this.#neededCount, index + 1);
    for (const { controller } of this.#started.slice(this.#neededCount)) controller.abort();
  }
}
