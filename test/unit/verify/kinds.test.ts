import { expect, test } from 'vitest';
import { kindDefinitions } from '../../../src/verify/kinds/kinds.ts';
import { estimateNextBackoff } from '../../../src/verify/kinds/outage.ts';
import { cannotApply, tolerateIfOptional } from '../../../src/verify/kinds/requirements.ts';
import { type Evidence, notTested, tested } from '../../../src/verify/model/evidence.ts';
import type { Observations, RunRecord } from '../../../src/verify/model/observations.ts';
import type { Outcome } from '../../../src/verify/model/result.ts';
import {
  type Schedule,
  type SideEffect,
  scheduleKinds,
  serialWorkload,
  type Workload,
} from '../../../src/verify/model/schedule.ts';
import type { TimelineEvent } from '../../../src/verify/model/timeline.ts';

const mark: SideEffect = { kind: 'commit', writes: [{ table: 'outbox', kind: 'update' }] };
const input: TimelineEvent = { at: 0, kind: 'input', index: 0, isRepeat: false };
const restart: TimelineEvent = { at: 0, kind: 'service', what: 'stopped' };
const commit = (kind: 'insert' | 'update') =>
  ({ at: 0, kind: 'commit', rows: [{ table: 'outbox', kind, before: null, after: [] }] }) as TimelineEvent;
const overlap = (way: 'race' | 'backlog' | 'spaced', copies: 1 | 2 = 1): Workload => ({
  way,
  inputs: [0, 1],
  copies,
  interleaves: false,
});
const outage = (end: NonNullable<Observations['outage']>['end']) => ({
  outage: { end, attempts: 2, milliseconds: 9000, eventCount: 0 },
});
const stalled = (backlog: NonNullable<Observations['backlog']>, hasBlockedOthers = false) => ({
  workload: overlap('spaced'),
  observations: { backlog, stall: { milliseconds: 4000, hasBlockedOthers } },
});
const boundedOutage: Evidence = { kind: 'tested', bound: { name: 'outage', attempts: 2, milliseconds: 9000 } };

test.each<[Schedule['kind'], string, Partial<RunRecord> & { workload?: Workload }, Evidence]>([
  ['kill', 'fired', {}, tested],
  [
    'kill',
    'never reached its write',
    { firedFaults: 0, timeline: [input, commit('insert')] },
    notTested({ name: 'not-fired' }),
  ],
  ['kill', 'saw its write in a batch', { firedFaults: 0, timeline: [input, commit('update')] }, cannotApply('batched')],
  [
    'kill',
    "saw only an earlier input's write",
    { firedFaults: 0, timeline: [commit('update'), input] },
    notTested({ name: 'not-fired' }),
  ],
  [
    'twice',
    'did not deliver the duplicate',
    { timeline: [{ ...input, isRepeat: true }] },
    notTested({ name: 'not-delivered' }),
  ],
  [
    'hold',
    'was never acknowledged',
    { observations: { hold: { end: 'timeout', milliseconds: 7000 } } },
    { kind: 'tested', bound: { name: 'hold', milliseconds: 7000 } },
  ],
  [
    'hold',
    'had no backlog',
    {
      workload: overlap('backlog'),
      observations: { backlog: 'timeout', hold: { end: 'timeout', milliseconds: 7000 } },
    },
    notTested({ name: 'no-backlog' }),
  ],
  [
    'hold',
    'killed a consumer with a long session',
    {
      observations: {
        hold: { end: 'timeout', milliseconds: 7000 },
        longSession: { group: 'g', milliseconds: 300_000 },
      },
    },
    { kind: 'tested', warning: { name: 'long-session', group: 'g', milliseconds: 300_000 } },
  ],
  ['slow', 'sent every input', stalled('built'), { kind: 'tested', bound: { name: 'hold', milliseconds: 4000 } }],
  [
    'slow',
    'blocked other workers',
    stalled('built', true),
    { kind: 'tested', warning: { name: 'head-of-line', milliseconds: 4000 } },
  ],
  ['slow', 'blocked a request', stalled('synchronous'), cannotApply('synchronous')],
  ['slow', 'got no response', stalled('timeout'), notTested({ name: 'no-backlog' })],
  ['outage', 'made the service give up', { observations: outage('gave-up') }, tested],
  [
    'outage',
    'ended between retries',
    { observations: outage('silence'), timeline: [commit('update')] },
    notTested({ name: 'outage-too-short' }),
  ],
  [
    'outage',
    'saw a retry only after our restart',
    { observations: outage('silence'), timeline: [restart, commit('update')] },
    boundedOutage,
  ],
  [
    'outage',
    'was retried until its limit',
    { observations: outage('timeout'), timeline: [commit('update')] },
    boundedOutage,
  ],
  [
    'two-copies',
    'had no takeover',
    { observations: { secondInstance: 'joined' } },
    notTested({ name: 'no-second-instance' }),
  ],
  [
    'two-copies',
    'hit a fixed port',
    { observations: { secondInstance: 'port-taken' } },
    { kind: 'impossible', why: 'fixed-port' },
  ],
  [
    'backlog',
    'opened its gates on a timeout',
    { workload: overlap('backlog'), observations: { backlog: 'timeout' } },
    notTested({ name: 'no-backlog' }),
  ],
  [
    'backlog',
    'blocked a request',
    { workload: overlap('backlog'), observations: { backlog: 'synchronous' } },
    cannotApply('synchronous'),
  ],
  ['race', 'overlapped', { observations: { race: 'overlapped' } }, tested],
  ['race', 'timed out', { observations: { race: 'timeout' } }, notTested({ name: 'no-overlap' })],
  ['race', 'continued at the release', { observations: { race: 'serialized' } }, cannotApply('serialized')],
  [
    'race',
    'lacked its second instance',
    { workload: overlap('race', 2), observations: { race: 'overlapped' } },
    notTested({ name: 'no-second-instance' }),
  ],
  [
    'race',
    'was abandoned',
    { workload: overlap('race'), firedFaults: 0, observations: { abandoned: 'timeout' } },
    notTested({ name: 'not-fired' }),
  ],
  ['rebalance', 'started a standby', { observations: { secondInstance: 'standby' } }, cannotApply('standby')],
  ['restart', 'no client noticed', { observations: { restart: 'timeout' } }, notTested({ name: 'restart-unnoticed' })],
])('the evidence of a %s schedule that %s', (kind, _, run, expected) => {
  expect(check(kind, run)).toEqual(expected);
});

test('no kind passes with an empty journal', () => {
  const driven = scheduleKinds.filter((kind) => kind !== 'stress');
  expect(driven.filter((kind) => check(kind, { firedFaults: 0 }).kind === 'tested')).toEqual([]);
});

test.each([1, 2, 3, 5])('the wait after an outage covers a backoff that grows %d times', (factor) => {
  const times = [0, 1000, 1000 * (1 + factor), 1000 * (1 + factor + factor ** 2)];
  expect(estimateNextBackoff(times)).toBeGreaterThan(1000 * factor ** 3);
});

function check(
  kind: Schedule['kind'],
  { workload = serialWorkload, ...run }: Partial<RunRecord> & { workload?: Workload },
): Evidence {
  const faultPoint = { change: mark, input: 0, occurrence: 2, next: null };
  const schedule: Schedule = { id: kind, kind, workload, faults: [{ kind: 'kill', faultPoint }] };
  return kindDefinitions[kind].checkEvidence({
    schedule,
    firedFaults: 1,
    timeline: [],
    observations: {},
    isExtended: false,
    ...run,
  });
}

test.each<[Outcome, Outcome]>([
  [
    { kind: 'not-tested', reason: { name: 'no-backlog' } },
    { kind: 'no-occasion', reason: 'not-held' },
  ],
  [
    { kind: 'not-tested', reason: { name: 'no-second-instance' } },
    { kind: 'no-occasion', reason: 'single-instance' },
  ],
  [
    { kind: 'impossible', why: 'fixed-port' },
    { kind: 'no-occasion', reason: 'fixed-port' },
  ],
  [
    { kind: 'not-tested', reason: { name: 'not-refuted' } },
    { kind: 'not-tested', reason: { name: 'not-refuted' } },
  ],
])('only an optional schedule turns %o into %o', (outcome, tolerated) => {
  const schedule = { id: 'slow-1', kind: 'slow', workload: { way: 'serial' }, faults: [] } as const;
  expect([
    tolerateIfOptional(schedule, outcome),
    tolerateIfOptional({ ...schedule, isOptional: true }, outcome),
  ]).toEqual([outcome, tolerated]);
});
