// Runs tasks on one or more PostgreSQL servers, with the result that one server would give. The tasks share this thread, and
// each server has its own, so one task can compute while the others wait for replies.

import { platform } from '#platform';
import { limits } from '../../common/base/limits.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { OrderedQueue } from '../../simulator/suite/in-order.ts';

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
export async function runOnServers<Result>(
  tasks: readonly Task<Result>[],
  server: DatabaseServer,
  options: OrderOptions<Result>,
): Promise<Result[]> {
  const { queue, results } = queueTasks(tasks, options);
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
    return await results();
  } finally {
    cancelTimer();
    await Promise.all(extraServers.map((extraServer) => extraServer.close()));
  }
}

/** Call `results` once no task is waiting. The queue's workers never reject. */
function queueTasks<Result>(tasks: readonly Task<Result>[], { signal, isFinal }: OrderOptions<Result>) {
  const started: { readonly result: Promise<Result>; readonly controller: AbortController }[] = [];
  const work = async (task: Task<Result>, server: DatabaseServer) => {
    const controller = new AbortController();
    const abort = () => controller.abort();
    if (signal?.aborted) abort();
    signal?.addEventListener('abort', abort);
    const result = task(server, controller.signal);
    const count = started.push({ result, controller });
    if (await result.then(isFinal, () => true)) {
      queue.stopAt(count);
      for (const later of started.slice(count)) later.controller.abort();
    }
    signal?.removeEventListener('abort', abort);
  };
  const queue = new OrderedQueue(tasks, work, () => true);
  const results = async () => {
    const values: Result[] = [];
    for (const { result } of started) {
      const value = await result;
      values.push(value);
      if (isFinal(value)) break;
    }
    return values;
  };
  return { queue, results };
}
