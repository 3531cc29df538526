import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { defaultFaults } from '../../../src/common/model/fault.ts';
import type { Exploration, Progress } from '../../../src/explore/exploration.ts';
import { evaluateExploration } from '../../../src/explore/report/verdict.ts';
import type { FaultBound } from '../../../src/explore/search/bound.ts';
import { createSeededChooser } from '../../../src/explore/search/seeded-chooser.ts';
import { exploreStateless } from '../../../src/explore/stateless/explore-stateless.ts';
import type { DatabaseServer } from '../../../src/servers/postgres/database.ts';
import { stepText } from '../../../src/simulator/report/listing/step-text.ts';
import { explored } from '../../support/explore.ts';
import { loadValidScenario } from '../../support/play.ts';
import { openServer } from '../../support/server.ts';
import { withSlowRows } from '../../support/slow.ts';
import {
  autoCommit,
  clean,
  idleTimeout,
  ignoredIdleTimeout,
  inbox,
  lease,
  leasingRelay,
  lockWait,
  retention,
  takeOne,
  takeOneOrGoOn,
  zombie,
} from '../../support/timed-scenarios.ts';

let server: DatabaseServer;
beforeAll(() => {
  server = openServer({ limits: { scenarioMilliseconds: 3_600_000 } });
});
afterAll(() => server.close());

const oneFault: FaultBound = { faults: defaultFaults, maxFaults: 1, crashes: 1 };
const crash: FaultBound = { faults: ['crash-after'], maxFaults: 1, crashes: 1 };
const noFaults: FaultBound = { faults: [], maxFaults: 0, crashes: 0 };

function resultOf({ ends, unavoidable, complete, counterexample }: Exploration) {
  const violated = [...new Set(ends.flatMap((end) => end.violated))].sort();
  return { complete, violated, unavoidable: unavoidable.violated, hasExample: counterexample !== null };
}

function stepsOf({ counterexample }: Exploration): string[] {
  return (counterexample?.run.branch.steps ?? []).map((step) => stepText(step, []).slice(0, 16).trim());
}

const twice = ['one-row-per-event'];
const lost = ['no-lost-event'];

type Case = readonly [name: string, source: string, bound: FaultBound, violated: string[], unavoidable?: string[]];

const cases: readonly Case[] = [
  ['a cleanup after the marker expires', inbox(['advance: 3h', clean]), oneFault, twice],
  ['a cleanup before it expires', inbox(['advance: 3h', clean], { keep: '1 day' }), oneFault, []],
  ['a cleanup before and after the time', inbox([clean, 'advance: 3h', clean]), crash, twice],
  ['two advances that are enough together', inbox(['advance: 3m', 'advance: 3m', clean]), crash, twice],
  ['two advances that are not', inbox(['advance: 2m', 'advance: 2m', clean]), crash, []],
  ['a lease that expires', lease(false, ['1m']), noFaults, twice],
  ['a lease that outlasts the time', lease(false, ['10s', '10s']), oneFault, []],
  ['a lease with a fence', lease(true, ['1m', '1m']), oneFault, []],
  ['a lease that begins after the last advance', leasingRelay('30s'), oneFault, []],
  ['a lease that never ends', leasingRelay('1 year'), oneFault, ['drained']],
  ['an idle timeout that restarts the consumer', inbox(['advance: 1m'], idleTimeout), crash, []],
  ['an idle timeout that the script ignores', inbox(['advance: 1m'], ignoredIdleTimeout), noFaults, lost],
  ['an idle timeout that is not reached', inbox(['advance: 5s'], ignoredIdleTimeout), noFaults, []],
  ['a lock timeout that ends the request', lockWait(takeOne, ['3s']), noFaults, []],
  ['a lock timeout that the script ignores', lockWait(takeOneOrGoOn, ['1s', '1s']), noFaults, ['booked']],
  ['a lock timeout that is not reached', lockWait(takeOneOrGoOn, ['1s']), noFaults, []],
  ['a session timeout', zombie(false, '1m'), noFaults, twice],
  ['a session timeout and a key', zombie(true, '1m'), noFaults, []],
  ['an auto-commit between two fetches', autoCommit(['6s']), crash, ['drained', ...lost]],
  ['an auto-commit that is not due', autoCommit(['1s']), crash, []],
  ['retention', retention('inbox', '3d'), oneFault, [], lost],
  ['retention and reset none', retention('inbox', '3d', 'none'), crash, [], lost],
  ['an expired offset', inbox(['advance: 8d'], { topic: 'retention.ms: 30d' }), crash, [], ['drained']],
  [
    'an expired offset and reset latest',
    inbox(['advance: 8d'], { topic: 'retention.ms: 30d', reset: 'latest' }),
    crash,
    lost,
  ],
  [
    'an expired offset and a cleanup',
    inbox(['advance: 8d', clean], { topic: 'retention.ms: 30d' }),
    crash,
    twice,
    ['drained'],
  ],
  ['a loss that is not due to retention', retention('offset-first', '8d'), crash, lost, lost],
  [
    'a stuck consumer whose record retention deletes',
    retention('no-rows-is-error', '3d', 'earliest', 'e1, e1'),
    noFaults,
    ['drained'],
    lost,
  ],
];

describe('each advance is a move', () => {
  withSlowRows(test, { except: ['a cleanup after the marker expires', 'retention'] }).each(
    cases.map((row) => [row[0], row] as const),
  )('%s', async (_, [, source, bound, violated, unavoidable = []]) => {
    const exploration = await explored(server, source, { bound });
    expect(resultOf(exploration)).toEqual({ complete: true, violated, unavoidable, hasExample: violated.length > 0 });
    expect(evaluateExploration(exploration)).toBe('as-expected');
  });

  test('the counterexample has the crash, the clock advance, the cleanup and the redelivery, and no other advance', {
    tags: 'slow',
  }, async () => {
    const exploration = await explored(server, inbox(['advance: 1s', 'advance: 3h', clean]), { bound: crash });
    expect(stepsOf(exploration)).toMatchInlineSnapshot(`
      [
        "C: fetch at most",
        "C: BEGIN",
        "C: INSERT INTO i",
        "C: INSERT INTO d",
        "C: COMMIT, fault",
        "advance 3h",
        "Cleaner: DELETE",
        "restart C",
        "C: fetch at most",
        "C: BEGIN",
        "C: INSERT INTO i",
        "C: INSERT INTO d",
        "C: COMMIT",
        "C: commit-offset",
      ]
    `);
  });

  test("a buggy variant's counterexample does not depend on retention", async () => {
    const exploration = await explored(server, retention('offset-first', '8d'), { bound: crash });
    expect([stepsOf(exploration), exploration.counterexample?.faults]).toMatchInlineSnapshot(`
      [
        [
          "run p, fault {co",
        ],
        1,
      ]
    `);
  });

  test('random sampling also finds the violation', async () => {
    const chooser = createSeededChooser(1);
    const exploration = await explored(server, lease(false, ['1m']), { bound: noFaults, chooser, schedules: 50 });
    expect(resultOf(exploration)).toMatchObject({ violated: twice, hasExample: true });
  });

  withSlowRows(test, { except: ['retention'] }).each([
    ['a lease', lease(false, ['1m', '1s']), twice, []],
    ['retention', retention('inbox', '3d'), [], lost],
  ])('the search without caches agrees on %s', async (_, source, violated, unavoidable) => {
    const base = { source, scenario: loadValidScenario(source), branch: null, variant: null, processes: 1 };
    const options = { bound: noFaults, programs: new Map(), shouldStop: () => false };
    const exploration = await exploreStateless(base, server, options);
    expect(resultOf(exploration)).toEqual({ complete: true, violated, unavoidable, hasExample: violated.length > 0 });
  });

  test('the uncached search reaches the cleanup while it fills the fault table', async () => {
    const source = inbox(['advance: 3h', clean]);
    const base = { source, scenario: loadValidScenario(source), branch: null, variant: null, processes: 1 };
    const shouldStop = ({ executedSchedules }: Progress) => executedSchedules >= 8;
    const exploration = await exploreStateless(base, server, { bound: crash, programs: new Map(), shouldStop });
    expect(resultOf(exploration)).toEqual({ complete: false, violated: twice, unavoidable: [], hasExample: true });
  });

  test('advancing a clock that nothing reads adds no schedules', async () => {
    const source = retention('inbox', '1d');
    const timed = await explored(server, source, { bound: crash });
    const plain = await explored(server, source.replace('  - advance: 1d\n', ''), { bound: crash });
    expect([timed.time, timed.ends]).toEqual(['unread', plain.ends]);
  });
});
