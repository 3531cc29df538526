import { expect, test } from 'vitest';
import type { Baseline } from '../../../src/verify/baseline/baseline.js';
import type { Schedule } from '../../../src/verify/model/schedule.js';
import { findComingRuns } from '../../../src/verify/run/progress.js';
import { RemainingTime } from '../../../src/verify/run/remaining-time.js';

/** Seconds. `wait` is a recovery timeout that starts after the `actual` time. */
interface Run {
  readonly predicted: number;
  readonly actual: number;
  readonly wait: number;
}

const runs = (count: number, predicted: number, actual: number, wait = 0): Run[] =>
  Array(count).fill({ predicted, actual, wait });

/** Simulates the runs, and returns the estimate after each second. */
function estimate(plan: readonly Run[], concurrency: number): number[] {
  const remainingTime = new RemainingTime(concurrency);
  const queued = [...plan];
  const started: (Run & { at: number })[] = [];
  const estimates: number[] = [];
  for (let now = 0; ; now++) {
    const timeLeft = ({ at, actual, wait }: (typeof started)[number]) => at + actual + wait - now;
    const running = () => started.filter((run) => timeLeft(run) > 0);
    started.push(...queued.splice(0, concurrency - running().length).map((run) => ({ ...run, at: now })));
    if (running().length === 0) return estimates;
    const workload = {
      started: started.map(({ predicted }) => 1000 * predicted),
      unstarted: queued.map(({ predicted }) => 1000 * predicted),
      exclusive: [],
      running: running().map((run) => ({
        predicted: 1000 * run.predicted,
        elapsed: 1000 * (now - run.at),
        waitLeft: timeLeft(run) <= run.wait ? 1000 * timeLeft(run) : 0,
      })),
    };
    estimates.push(remainingTime.update(workload, 1000) / 1000);
  }
}

test.each([
  ['two long outages among short runs', [...runs(2, 70, 78), ...runs(70, 16, 18)], 32],
  ['a machine that is three times slower than predicted', runs(80, 6, 18), 4],
  ['reused instances, which are faster than predicted', runs(80, 15, 6), 4],
  [
    'a recovery timeout in every other run',
    Array(15)
      .fill([...runs(1, 5, 5), ...runs(1, 5, 8, 70)])
      .flat(),
    1,
  ],
  ['one blocking poison record', [...runs(1, 5, 5, 70), ...runs(40, 5, 5)], 12],
])('the estimate is within a factor of two between 10 and 80 percent of the time: %s', (_, plan, concurrency) => {
  const estimates = estimate(plan, concurrency);
  const { length } = estimates;
  const ratios = estimates.map((seconds, now) => seconds / (length - now)).slice(0.1 * length, 0.8 * length);
  expect(ratios.filter((ratio) => !(ratio >= 0.5 && ratio <= 2))).toEqual([]);
});

test('reruns that must be alone add up', () => {
  const workload = { started: [5000, 5000], unstarted: [], exclusive: [5000, 5000], running: [] };
  expect(new RemainingTime(12).update(workload, 250)).toBe(10_000);
});

test('a schedule that waits for a control run, or a stress seed that waits for the others, still takes time', () => {
  const schedule = (id: string, kind: Schedule['kind'] = 'kill'): Schedule => ({
    id,
    kind,
    feed: kind === 'stress' ? { way: 'stress', seed: 1, parts: null } : { way: 'serial' },
    faults: [],
  });
  const unfinished = [...['1a', '2a', '3a', '4a'].map((id) => schedule(id)), schedule('stress-1', 'stress')];
  const executor = {
    baseline: { runs: [{ readsSnapshots: false }] } as unknown as Baseline,
    startedIds: new Set(['1a', '2a', '3a', 'stress-1']),
    runs: new Set([
      { schedule: schedule('1a'), isAlone: false, startedAt: 0 },
      { schedule: schedule('2a'), isAlone: true, startedAt: null },
    ]),
  };
  expect(findComingRuns(unfinished, executor)).toEqual({
    parallel: [schedule('3a'), schedule('4a')],
    exclusive: [schedule('2a'), schedule('stress-1', 'stress')],
  });
});

test('a run that is alone does not lower the expected concurrency, and a suspected one runs again', () => {
  const run = { predicted: 10_000, elapsed: 10_000, waitLeft: 0 };
  const workload = { started: [10_000], unstarted: [], exclusive: [] };
  expect([
    new RemainingTime(10).update(
      { ...workload, unstarted: Array(50).fill(10_000), running: [{ ...run, isAlone: true }] },
      10_000,
    ),
    new RemainingTime(10).update({ ...workload, running: [{ ...run, isSuspected: true }] }, 10_000),
  ]).toEqual([50_000, 10_000]);
});
