import { describe, expect, test } from 'vitest';
import { findHeartbeatTables } from '../../../../src/verify/baseline/heartbeats.ts';
import type { Checkpoint } from '../../../../src/verify/model/checkpoint.ts';
import type { Table } from '../../../../src/verify/model/state.ts';
import { checksExpiry, isCheckStillExpected } from '../../../../src/verify/run/aging/expiry-checks.ts';
import { findClockTimes, planMoves } from '../../../../src/verify/run/aging/stored-times.ts';
import { findWaitingTimes } from '../../../../src/verify/run/aging/waiting-times.ts';
import { commit, event, NOW, stamp, state, table, trainChecker, uuid } from '../compare/states.ts';

const hour = 3600;

test.each([
  ['WHERE at IS NULL OR j."at" <= now()', true],
  ['-- name: GetStuck\nSELECT * FROM jobs WHERE $1 > AT', true],
  ['WHERE (at + expire_in) < now()', true],
  ['WHERE extract(epoch FROM now() - at) > 60', true],
  ["WHERE at > now() - interval '1 hour'", false],
  ['SET at = now() WHERE attempts < 5 ORDER BY at', false],
  ["WHERE note = 'at < now()'", false],
])('%j checks whether `at` has expired: %s', (sql, expected) => {
  expect(checksExpiry(sql, 'at')).toBe(expected);
});

test('only clock-derived times are aged, and keep their format', () => {
  const jobs = table(
    'jobs: id timestamptz key, fixed timestamptz, born timestamp, amount int8, at timestamptz, until int8',
    [stamp(0), stamp(hour), '1990-01-01 00:00:00', 1_500_000_000, stamp(-1), NOW + 300_000],
  );
  const moves = planMoves(findClockTimes(jobs, jobs.rows[0]!, NOW, new Set([stamp(hour)])), NOW);
  expect(Object.fromEntries(moves.map(({ column, to }) => [column, to]))).toEqual({
    at: stamp(-1 - 6 * hour),
    until: String(NOW - 6 * hour * 1000),
  });
});

describe('unfinished work waits on', () => {
  const payload = (run: number) => ({ id: uuid(run), user: 'anna' });
  const lock = table('shedlock: name key, lock_until timestamptz, locked_at, locked_by', [
    'relay',
    stamp(hour),
    '',
    '',
  ]);
  const tables = (run: number, status: number) => [
    table('orders: user key, due_at timestamptz', ['anna', stamp(hour + run)]),
    table('jobs: id serial key, payload jsonb, status int4, created_at timestamptz, claimed_at timestamptz', [
      1,
      payload(run),
      status,
      stamp(run),
      status > 0 ? stamp(run + 1) : null,
    ]),
    lock,
  ];
  const commits = (run: number) =>
    [0, 1, 2].map((status) => commit(status > 0 ? tables(run, status - 1) : [lock], tables(run, status)));
  const { checker, expected } = trainChecker((run) => state(...tables(run, 2), event('out', null, payload(run))), {
    given: ['{"user":"anna"}'],
    commits: commits(1),
    polled: ['jobs'],
  });

  test.each([
    { name: 'its claim', status: 1, text: 'SELECT FROM orders WHERE due_at < now()', times: { claimed_at: 'lease' } },
    { name: 'nothing once it is marked as done', status: 2, text: 'SELECT FROM jobs WHERE claimed_at < $1', times: {} },
    {
      name: 'a time that is checked',
      status: 0,
      text: 'SELECT FROM jobs WHERE created_at < $1',
      times: { created_at: 'other' },
    },
    { name: 'no cleanup', status: 0, text: 'DELETE FROM jobs WHERE created_at < $1', times: {} },
    { name: 'a lock', status: 0, text: 'SELECT FROM shedlock WHERE lock_until < $1', times: { lock_until: 'lease' } },
  ])('$name', ({ status, text, times }) => {
    const found = state(...tables(3, status));
    const timeline = commits(3)
      .slice(0, status + 1)
      .map((rows) => ({ kind: 'commit' as const, at: 0, rows }));
    const waiting = findWaitingTimes({
      state: found,
      expected,
      differences: checker.compare(expected, found),
      roles: checker.roles,
      journal: { timeline, statementTimes: new Map([[text, { text, lastRunAt: 0, longestPause: 0 }]]) },
      baselineValues: new Set(),
    });
    expect(Object.fromEntries(waiting.map(({ column, isLease }) => [column, isLease ? 'lease' : 'other']))).toEqual(
      times,
    );
  });
});

test('a table that holds only timers is recognized', () => {
  const timers = (seconds: number) => table('timers: id key, ran_at timestamptz', [1, stamp(seconds)]);
  const leader = (seconds: number, term = 1) => table('leader: term int4, until timestamptz', [term, stamp(seconds)]);
  const run = (start: Table, end = start) => ({
    checkpoints: [{ state: state(start) } as Checkpoint],
    idleCommits: [commit([start], [end])],
  });
  expect({
    renewed: findHeartbeatTables(run(leader(1), leader(6)), run(leader(2))),
    timers: findHeartbeatTables(run(timers(1)), run(timers(2))),
    unchanged: findHeartbeatTables(run(leader(1)), run(leader(2))),
    seeded: findHeartbeatTables(run(leader(1), leader(6)), run(leader(1))),
    changed: findHeartbeatTables(run(leader(1), leader(6, 2)), run(leader(2))),
  }).toEqual({ renewed: ['leader'], timers: ['timers'], unchanged: [], seeded: [], changed: [] });
});

test('a sweep counts only if it ran after the aging and after the last fault', () => {
  const history = { now: 200_000, movedAt: 100_000, lastFaultAt: 0, hasRestarted: false };
  const sweep = { lastRunAt: 120_000, longestPause: 0 };
  expect({
    beforeAging: isCheckStillExpected({ ...sweep, lastRunAt: 90_000 }, history),
    afterAging: isCheckStillExpected(sweep, history),
    rejectedByFault: isCheckStillExpected(sweep, { ...history, lastFaultAt: 120_005 }),
    loopDied: isCheckStillExpected({ ...sweep, longestPause: 2000 }, { ...history, lastFaultAt: 120_005 }),
  }).toEqual({ beforeAging: true, afterAging: false, rejectedByFault: true, loopDied: false });
});
