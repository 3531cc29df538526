// A whole verification, made from the sketches: every kind of schedule, two bugs and some warnings.

import {
  type BaselineSummary,
  emptyComparisonSummary,
  type Outcome,
  type ScheduleResult,
} from '../../../src/verify/model/result.ts';
import {
  type Fault,
  type FaultPoint,
  type Schedule,
  type SideEffectFault,
  serialWorkload,
  type Workload,
} from '../../../src/verify/model/schedule.ts';
import type { ReportedVerification } from '../../../src/verify/report/verdict.ts';
import { changes, differs, faultPointsOf, made } from './result-fixtures.ts';
import { sketches } from './sketches.ts';

const consumer = [changes.work, changes.offset];
const numbered = [
  ...faultPointsOf(consumer, 0),
  ...faultPointsOf([changes.withOutbox, changes.produce, changes.mark], 2),
];
const later = faultPointsOf(consumer, 1);
const shape = 'UPDATE stock SET reserved = reserved + $1 WHERE product = $2';
const backlog: Workload = { way: 'backlog', inputs: [0, 1], copies: 1, interleaves: false };

const duplicated = made(sketches['no-inbox']);
const lost = made(sketches['no-ack']);

const baselineSummary: BaselineSummary = {
  ...duplicated.baselineSummary,
  faultPoints: [...numbered, ...later],
  numbered,
  hints: [{ kind: 'no-second-record', topic: 'order-events' }],
  warnings: [{ kind: 'unsent-outbox', table: 'audit_outbox', isRead: false }],
};

const ofKind = (kind: Schedule['kind'], faults: readonly Fault[], workload = serialWorkload): Schedule[] =>
  faults.map((fault, at) => ({ id: `${kind}-${at + 1}`, kind, workload, faults: [fault] }));
const at = (kind: SideEffectFault['kind'], faultPoints: readonly FaultPoint[]) =>
  faultPoints.map((faultPoint) => ({ kind, faultPoint }));
const work = numbered.filter(({ change }) => change.kind !== 'offset-commit');

const call = { kind: 'call', stub: 'bank', method: 'POST', path: '/charges' } as const;
const callFaultPoint: FaultPoint = { change: call, input: 0, occurrence: 1, next: null };

export const stressSummary = {
  inputs: 36,
  canUseCopies: true,
  instances: 2,
  hasTransactions: false,
  hasSmallFetches: false,
  replayId: 'stress-1',
} as const;

const schedules: Schedule[] = [
  ...numbered.flatMap((faultPoint, index) =>
    (['kill', 'lost-request', 'lost-reply', 'error'] as const).map((kind, letter) => ({
      id: `${index + 1}${'abcd'[letter]}`,
      kind,
      workload: serialWorkload,
      faults: [{ kind, faultPoint }],
    })),
  ),
  { id: 'twice', kind: 'twice', workload: { way: 'twice' }, faults: [] },
  ...ofKind('hold', at('hold', work)),
  ...ofKind('outage', at('outage', work)),
  ...ofKind('two-copies', at('takeover', work.slice(0, 1))),
  { id: 'backlog-0', kind: 'backlog', workload: backlog, faults: [] },
  ...ofKind('backlog', [...at('kill', later), ...at('error', later), ...at('lost-reply', later)], backlog),
  ...ofKind('race', at('delay', work), { ...backlog, way: 'race' }),
  ...ofKind('slow', at('stall', work.slice(0, 1)), { ...backlog, way: 'spaced' }),
  ...ofKind(
    'statement',
    [0, 2].flatMap((input) =>
      (['deadlock', 'timeout', 'read-only', 'dead-connection', 'starting-up'] as const).map(
        (trouble) => ({ kind: 'statement', input, shape, trouble }) as const,
      ),
    ),
  ),
  ...ofKind('deploy', at('sigterm', work)),
  ...ofKind('rebalance', [...at('join', later), ...at('leave', later)], backlog),
  ...ofKind(
    'restart',
    (['postgres', 'kafka'] as const).map((server) => ({ kind: 'server-restart', input: 1, server })),
  ),
  ...ofKind(
    'process',
    at('kill-process', work).map((fault) => ({ ...fault, process: 'api' })),
  ),
  ...ofKind('fetch', [{ kind: 'fetch', input: 1, topic: 'orders', code: null }]),
  ...ofKind('retention', [{ kind: 'retention', input: 1, topic: 'orders' }]),
  { id: 'long-backlog', kind: 'long-backlog', workload: { way: 'long-backlog', counts: [0, 50, 50] }, faults: [] },
  ...ofKind('poison', [
    { kind: 'garbage', input: 0 },
    { kind: 'refusal', input: 0, shape, value: 'e1' },
  ]),
  ...ofKind('rate-limit', [{ kind: 'error', answer: 'rate-limit', faultPoint: callFaultPoint }]),
  ...ofKind('late-reply', [{ kind: 'lost-reply', answer: 'late-reply', faultPoint: callFaultPoint }]),
  ...ofKind(
    'refusal',
    [call, changes.produce].map((send) => ({ kind: 'refusal', input: 0, send, hasOwnValues: true })),
    { way: 'past-bad-input', lastInput: 1 },
  ),
  { id: 'late-copy-1', kind: 'late-copy', workload: { way: 'late-copy', input: 0 }, faults: [] },
  ...ofKind(
    'downtime',
    at('kill', work).map((fault) => ({ ...fault, heartbeats: [{ table: 'workers', column: 'seen_at' }] })),
  ),
  {
    id: 'stress-1',
    kind: 'stress',
    workload: { way: 'stress', seed: 1, parts: null, summary: stressSummary },
    faults: at('kill', work),
  },
  { id: '1a+1a', kind: 'recovery', workload: serialWorkload, faults: at('kill', numbered.slice(0, 2)) },
];

const question = { entry: 'stock.attempts', isByName: true, differences: [differs.field('attempts', '2', '1')] };
const outcomes: Readonly<Record<string, Outcome>> = {
  'hold-4': { kind: 'not-tested', reason: { name: 'not-fired' } },
  'backlog-6': { kind: 'no-occasion', reason: 'batched' },
};

function play(schedule: Schedule): ScheduleResult {
  const { id } = schedule;
  if (['1a', '1c', '2b', 'twice', '1a+1a'].includes(id)) return { ...duplicated.result, schedule };
  if (['4b', '4d', 'outage-3'].includes(id)) return { ...lost.result, schedule };
  return {
    ...duplicated.result,
    schedule,
    outcome: outcomes[id] ?? { kind: 'same' },
    questions: id === '5c' ? [question] : [],
  };
}

export const wholeRun = {
  ...emptyComparisonSummary,
  baselineSummary,
  schedules,
  results: schedules.map(play),
  stoppedBy: null,
  ignoredItems: [
    { sink: { kind: 'table', name: 'orders' }, field: 'id', why: 'id' },
    { sink: { kind: 'table', name: 'orders' }, field: 'created_at', why: 'time' },
    { sink: { kind: 'table', name: 'outbox' }, field: null, why: 'bookkeeping' },
  ],
} satisfies ReportedVerification;

export const hostileText = '</script></template><img src=x onerror=alert(1)>"\'';

/** With markup in its table names, SQL, log lines and response bodies. */
export function hostileRun(): ReportedVerification {
  const results = wholeRun.results.map((result) => ({
    ...result,
    timeline: result.timeline.map((one) => (one.kind === 'response' ? { ...one, body: hostileText } : one)),
    outcome:
      result.outcome.kind === 'finding'
        ? { ...result.outcome, finding: { ...result.outcome.finding, newLogLines: [hostileText] } }
        : result.outcome,
  }));
  const rename = (value: unknown): unknown => {
    if (typeof value === 'string') return value.replace(/stock|order-events/, (name) => name + hostileText);
    if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
    if (Array.isArray(value)) return value.map(rename);
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, rename(item)]));
  };
  return rename({ ...wholeRun, results }) as ReportedVerification;
}
