// Lets the workers of a search get ahead of the main process, so that a short search adopts their results.

import { setTimeout as sleep } from 'node:timers/promises';
import { vi } from 'vitest';
import { SubtestLog } from '../../../src/explore/conditions/subtest-log.ts';
import { ReactionLog } from '../../../src/javascript/instance/input-history.ts';
import { SubtestScheduler } from '../../../src/library/explore/workers/subtest-scheduler.ts';

async function waitForWorkers(scheduler: SubtestScheduler): Promise<void> {
  scheduler.poll();
  while (!scheduler.pool.workers.every(({ isIdle }) => isIdle)) await sleep(10);
}

/** Before each subtest for which `shouldWait` says so, the main process waits until the workers have nothing to do. */
export async function withWorkersAhead<Result>(
  search: () => Promise<Result>,
  shouldWait = () => true,
): Promise<{ result: Result; adoptedCount: number }> {
  const { perform } = SubtestLog.prototype;
  const plans = vi.spyOn(SubtestScheduler.prototype, 'openPlan');
  const adoptions = vi.spyOn(ReactionLog.prototype, 'add');
  const subtests = vi.spyOn(SubtestLog.prototype, 'perform').mockImplementation(async function (
    this: SubtestLog,
    ...parameters
  ) {
    const scheduler = plans.mock.contexts.at(-1);
    if (scheduler instanceof SubtestScheduler && shouldWait()) await waitForWorkers(scheduler);
    return perform.apply(this, parameters);
  });
  try {
    const result = await search();
    return { result, adoptedCount: adoptions.mock.calls.length };
  } finally {
    for (const spy of [plans, adoptions, subtests]) spy.mockRestore();
  }
}
