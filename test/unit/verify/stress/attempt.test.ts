import { expect, test } from 'vitest';
import type { RunExecutor, UnfinishedRun } from '../../../../src/verify/run/run-executor.js';
import { AttemptRunner } from '../../../../src/verify/stress/attempt.js';
import type { StressControls } from '../../../../src/verify/stress/control.js';
import type { InputSource } from '../../../../src/verify/stress/input-source.js';
import type { StressPlan } from '../../../../src/verify/stress/plan.js';
import { createStressSchedule } from '../../../../src/verify/stress/selection.js';

test('an aborted attempt leaves the time estimate while it still waits for its control run', () => {
  const runs = new Set<UnfinishedRun>();
  const executor = {
    baseline: { resources: { clock: { now: () => 7 } } },
    queue: { limits: { live: 1 } },
    runs,
    startedIds: new Set(),
  } as unknown as RunExecutor;
  const endlessControls = { run: () => new Promise(() => {}) } as unknown as StressControls;
  const runner = new AttemptRunner(executor, {} as InputSource, endlessControls);
  const schedule = createStressSchedule(1);
  const bugFound = new AbortController();

  void runner.run(schedule, { steps: [] } as unknown as StressPlan, { signal: bugFound.signal });
  expect([...runs]).toEqual([{ schedule, isAlone: false, startedAt: 7 }]);
  bugFound.abort();
  expect([...runs]).toEqual([]);
});
