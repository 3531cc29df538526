import { describe, expect, test } from 'vitest';
import { BaselineRecorder } from '../../../../src/verify/baseline/baseline.ts';
import { findFailingWork, type IdlePeriod } from '../../../../src/verify/baseline/failing-work.ts';
import type { SharedResources } from '../../../../src/verify/harness/servers.ts';
import type { BaselineRun } from '../../../../src/verify/model/checkpoint.ts';
import type { Failure, RecordedFailure } from '../../../../src/verify/model/failure.ts';
import type { Service } from '../../../../src/verify/service-file/service.ts';
import { record, shop } from '../../../support/verify/shop.ts';
import { commit, createChecker, state, table } from '../compare/states.ts';

const outbox = (...rows: (string | number)[][]) => table('outbox: id serial key, event, status', ...rows);
const orders = (...rows: string[][]) => table('orders: event', ...rows);
const start = state(outbox(), orders());
const end = state(outbox([1, 'e1', 'pending']), orders(['e1']));
const commits = [commit(start.tables, end.tables)];
const input = [record('e1', 2)];
const lag = { group: 'stock', topic: 'orders', partition: 0, records: 1, isFetched: true, hasCommitted: false };

const rejectedCall: Failure = { kind: 'call', stub: 'bank', request: 'POST /imports', status: 400 };
const failedQuery: Failure = { kind: 'statement', code: '42703', message: 'column "sent" does not exist' };
const failedProduce: Failure = { kind: 'produce', topic: 'events', error: 'MESSAGE_TOO_LARGE' };
const failsAt = (at: number, failure: Failure = rejectedCall, text = '/imports {"id":"e1"}'): RecordedFailure => ({
  failure,
  sent: { text, parameters: [] },
  at,
});

function waitingWork(failures: RecordedFailure[], period: Partial<IdlePeriod> = {}, changed: Partial<Service> = {}) {
  const service = shop('right', { input, ...changed });
  const { polled = ['outbox'] } = period;
  const { roles } = createChecker({ input, runs: [[start, end]], commits, polled, ignore: service.ignore });
  const tail = { failures, from: 0, to: 100 };
  const found = findFailingWork({ start, end, tail, lags: [], polled, ...period }, service, roles);
  return found?.kind === 'keeps-failing' ? found.work.kind : null;
}

test.each<[string, RecordedFailure, string | null]>([
  ['a call with its data', failsAt(90), 'row'],
  ['a statement on its table', failsAt(90, failedQuery, 'UPDATE outbox SET sent = true'), 'row'],
  ['a produce', failsAt(90, failedProduce, ''), 'row'],
  ['a call that the service has given up on', failsAt(40), null],
  ['a call without its data', failsAt(90, rejectedCall, '/metrics {"rows":1}'), null],
  ['a statement on another table', failsAt(90, failedQuery, 'SELECT sent FROM settings LIMIT 1'), null],
])('what waits, if an outbox row is unsent and this fails: %s', (_, failure, work) => {
  expect(waitingWork([failure])).toBe(work);
});

test('work that nothing attempts is no failure', () => {
  expect(waitingWork([], { lags: [lag] })).toBeNull();
});

test('`ignore` and `elsewhere` keep their meaning', () => {
  const failures = [failsAt(90)];
  const ofConsumer = { polled: [], lags: [lag] };
  expect([
    waitingWork(failures, {}, { ignore: ['bank'] }),
    waitingWork(failures, {}, { elsewhere: { relay: true, offsets: false } }),
    waitingWork(failures, ofConsumer),
    waitingWork(failures, ofConsumer, { elsewhere: { relay: false, offsets: true } }),
  ]).toEqual([null, null, 'record', null]);
});

describe('a request that fails during the last input', () => {
  const createRun = (tail: BaselineRun['tail']) =>
    ({
      checkpoints: [
        { state: start, sideEffects: [], lagging: [], failures: [] },
        { state: end, sideEffects: [], lagging: [], failures: [failsAt(0)], milliseconds: 10 },
      ],
      end,
      tail,
      lags: [],
      polled: ['outbox'],
      longestPause: 0,
      quietTime: 500,
      startMilliseconds: 100,
      subscriptions: { readers: [], topics: [], slots: [] },
      commits,
      idleCommits: [],
      idleWrites: [],
      startWrites: [],
      unmetExpectations: [],
      topicGuesses: [],
      log: [],
    }) as unknown as BaselineRun;

  function evaluate(tail: BaselineRun['tail']) {
    const resources = { service: shop('right', { input, recoveryTimeout: 1000 }) } as SharedResources;
    const run = createRun(tail);
    return new BaselineRecorder(resources, true, () => {}).evaluate([run, run], false);
  }

  test('needs another attempt, if this one did not wait for the recovery timeout', () => {
    expect(evaluate({ failures: [], from: 0, to: 1 })).toBeNull();
  });

  test('stops the verification, if it still fails then', () => {
    expect(() => evaluate({ failures: [failsAt(900)], from: 0, to: 1000 })).toThrow('keeps-failing');
  });

  test('is accepted, if the service has given up by then', () => {
    expect(evaluate({ failures: [failsAt(100)], from: 0, to: 1000 })).not.toBeNull();
  });
});
