import { expect, test } from 'vitest';
import type { Baseline } from '../../../../src/verify/baseline/baseline.ts';
import { type Schedule, serialWorkload } from '../../../../src/verify/model/schedule.ts';
import { computeConcurrencyLimits } from '../../../../src/verify/run/concurrency.ts';
import { orderByWait } from '../../../../src/verify/run/durations.ts';
import { shop } from '../../../support/verify/shop.ts';

const mebibyte = 1024 * 1024;

const baselineWith = (mebibytes: number, maxConnections: number) =>
  ({
    resources: { service: shop('right', { recoveryTimeout: 70_000 }), postgres: { databases: { maxConnections } } },
    runs: [{ sessions: 2, residentBytes: mebibytes * mebibyte }],
    subscriptions: { slots: [] },
  }) as unknown as Baseline;

test.each([
  ['a small service', 16, 500, null, { live: 46, working: 12 }],
  ['a large service', 1000, 500, null, { live: 2, working: 12 }],
  ['a service that cannot be measured', 0, 500, null, { live: 8, working: 12 }],
  ['a server with few connections', 16, 30, null, { live: 3, working: 12 }],
  ['--workers', 16, 500, 5, { live: 5, working: 5 }],
  ['--workers above the connection limit', 16, 30, 5, { live: 3, working: 5 }],
])('limits concurrency with 4 GiB free: %s', (_, mebibytes, maxConnections, workers, expected) => {
  const machine = { cores: 2, freeBytes: 4096 * mebibyte };
  const limits = computeConcurrencyLimits(baselineWith(mebibytes, maxConnections), workers, false, machine);
  expect(limits).toEqual({ ...expected, starting: 2 });
});

test.each([
  [12, 'kill lost-request lost-reply error poison hold twice deploy'],
  [2, 'kill lost-request lost-reply error twice hold deploy poison'],
])('with %d schedules at a time, the order is %s', (concurrency, expected) => {
  const kinds = ['kill', 'lost-request', 'lost-reply', 'error', 'twice', 'hold', 'poison', 'deploy'] as const;
  const schedules = kinds.map((kind): Schedule => ({ id: kind, kind, workload: serialWorkload, faults: [] }));
  const ordered = orderByWait([schedules], baselineWith(16, 500), concurrency);
  expect(ordered.map(({ id }) => id).join(' ')).toBe(expected);
});

test('the schedules that may block start early in any stage, and take at most half of the places', () => {
  const stageOf = (ids: string) =>
    ids
      .split(' ')
      .map(
        (id): Schedule => ({ id, kind: id.startsWith('p') ? 'poison' : 'kill', workload: serialWorkload, faults: [] }),
      );
  const stages = [stageOf('p1 k1 k2 k3 k4 k5'), stageOf('k6 p2 p3 p4 k7')];
  const orderWith = (concurrency: number) =>
    orderByWait(stages, baselineWith(16, 500), concurrency)
      .map(({ id }) => id)
      .join(' ');
  expect([8, 6, 4].map(orderWith)).toEqual([
    'k1 k2 k3 k4 p1 p2 p3 p4 k5 k6 k7',
    'k1 k2 k3 k4 p1 p2 p3 k5 p4 k6 k7',
    'k1 k2 k3 k4 k5 p1 k6 k7 p2 p3 p4',
  ]);
});
