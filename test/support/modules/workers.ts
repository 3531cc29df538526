// Lets the workers of a search get ahead of the main process, so that a short search adopts their results.

import { setTimeout as sleep } from 'node:timers/promises';
import { vi } from 'vitest';
import { TrialScheduler } from '../../../src/library/workers/trial-scheduler.js';
import { ReactionLog } from '../../../src/modules/instance/input-history.js';
import { TrialLog } from '../../../src/simulator/explore/conditions/trial-log.js';

async function waitForWorkers(scheduler: TrialScheduler): Promise<void> {
  scheduler.poll();
  while (!scheduler.pool.workers.every(({ isIdle }) => isIdle)) await sleep(10);
}

/** Before each trial for which `shouldWait` says so, the main process waits until the workers have nothing to do. */
export async function withWorkersAhead<Result>(
  search: () => Promise<Result>,
  shouldWait = () => true,
): Promise<{ result: Result; adoptedCount: number }> {
  const { perform } = TrialLog.prototype;
  const plans = vi.spyOn(TrialScheduler.prototype, 'openPlan');
  const adoptions = vi.spyOn(ReactionLog.prototype, 'add');
  const trials = vi.spyOn(TrialLog.prototype, 'perform').mockImplementation(async function (
    this: TrialLog,
    ...parameters
  ) {
    const scheduler = plans.mock.contexts.at(-1);
    if (scheduler instanceof TrialScheduler && shouldWait()) await waitForWorkers(scheduler);
    return perform.apply(this, parameters);
  });
  try {
    const result = await search();
    return { result, adoptedCount: adoptions.mock.calls.length };
  } finally {
    for (const spy of [plans, adoptions, trials]) spy.mockRestore();
  }
}
