import type { CauseName } from '../../../src/common/model/causes.ts';
import { callEntry } from '../../../src/verify/compare/entries.ts';
import { mayBeIdempotencyKey } from '../../../src/verify/compare/roles/libraries.ts';
import { toCommitEffect } from '../../../src/verify/model/side-effect.ts';
import type { Call } from '../../../src/verify/model/state.ts';
import { changes, differs, does, rows, type Sketch, type Step } from './result-fixtures.ts';
import { sketches } from './sketches.ts';

const { work, offset, order, produce, call } = changes;
const kill = does.service('killed', 'restarted');
const restart = does.service('stopped', 'restarted');
const lostAfterError = { ...sketches.skipped, more: {} };

function repeatCall(firstKey?: string, secondKey?: string): Sketch {
  const toCall = (key: string | undefined): Call => {
    const headers = key === undefined ? {} : { 'idempotency-key': key };
    return { stub: 'payments', method: 'POST', path: '/charges', headers, body: '{"order":"e1"}' };
  };
  const toStep = (key: string | undefined): Step => ({ kind: 'call', call: toCall(key) });
  return {
    ...sketches['idempotency-key'],
    differences: [differs.extra('stub', 'payments', callEntry(toCall(secondKey), mayBeIdempotencyKey).item)],
    steps: [does.record(), toStep(firstKey), kill, does.fetch(), toStep(secondKey), does.commit(rows.work)],
  };
}

const refusedCall = {
  id: 'refusal-1',
  kind: 'refusal',
  usual: [call, work, offset],
  workload: { way: 'past-bad-input', lastInput: 1 },
  faults: () => [{ kind: 'refusal', input: 0, send: call, hasOwnValues: true }],
  diagnosis: { name: 'lost' },
  differences: [differs.missing('table', 'stock')],
  steps: [does.record(), does.error(call, '400'), does.record(1)],
} satisfies Sketch;

const finish = [...rows.again, { table: 'inbox', kind: 'update', before: ['e1'], after: ['e1'] }] as const;

/** These patterns have the name of their cause, and a timeline that shows it. */
const {
  'idempotency-key': _call,
  'marker-first': splitTransaction,
  'gives-up': _givesUp,
  'in-memory': _inMemory,
  'never-recovers': _neverRecovers,
  leftover,
  'sends-in-background': _inBackground,
  shutdown,
  revoked: _revoked,
  'highest-mark': _highestMark,
  'batch-order': _batchOrder,
  ...sameName
} = sketches;

/** For each cause, a schedule that shows it and no other. */
export const causeSketches: Readonly<Record<CauseName, Sketch>> = {
  ...sameName,
  'cannot-restart': leftover,
  'endless-rewrites': {
    ...lostAfterError,
    diagnosis: { name: 'stuck', how: 'rewrites', table: 'stock', count: 130 },
    steps: [does.record(), does.error(work), does.offset(), Array(9).fill(does.commit(rows.work))],
  },
  'unlocked-worker': {
    ...sketches['unlocked-worker'],
    usual: [changes.marker, offset, toCommitEffect(finish)],
    steps: [
      [...does.record(), does.commit(rows.marker), does.offset(), does.fault(toCommitEffect(finish), 'held')],
      [...does.service('frozen', 'second-copy'), does.commit(finish), ...does.service('thawed')],
      [does.fault(toCommitEffect(finish), 'released'), does.commit(finish)],
    ],
  },
  'no-idempotency-key': repeatCall(),
  'new-idempotency-key': repeatCall('k1', 'k2'),
  'commits-on-exit': { ...lostAfterError, steps: [does.record(), does.error(work), does.offset(), does.exit] },
  'commits-unfinished': shutdown,
  'skipped-after-commit': {
    ...lostAfterError,
    usual: [order, work, offset],
    at: 1,
    steps: [does.record(), does.commit(rows.order), does.error(work), does.offset()],
  },
  'stops-after-lost-reply': {
    ...lostAfterError,
    id: '1c',
    kind: 'lost-reply',
    usual: [order, work, offset],
    steps: [does.record(), does.commit(rows.order), does.fault(order, 'lost-reply'), does.offset()],
  },
  'no-group': {
    ...lostAfterError,
    usual: [order],
    hasNoGroup: true,
    differences: [differs.missing('table', 'orders')],
    steps: [does.record(), does.error(order), does.exit, does.service('restarted')],
  },
  'goes-on': {
    ...lostAfterError,
    usual: [call, work, offset],
    diagnosis: { name: 'half-done', event: 'lost' },
    differences: [differs.missing('stub', 'payments')],
    steps: [does.record(), does.error(call, '503'), does.commit(rows.work), does.offset()],
  },
  'took-for-refusal': { ...sketches['took-for-refusal'], differences: [differs.field('status', 'failed', 'paid')] },
  'timeout-as-failure': {
    id: 'late-reply-1',
    kind: 'late-reply',
    usual: [call, work, offset],
    faults: (faultPoint) => [{ kind: 'lost-reply', answer: 'late-reply', faultPoint }],
    diagnosis: { name: 'different' },
    differences: [differs.field('status', 'declined', 'paid')],
    steps: [
      does.record(),
      does.call,
      { kind: 'fault', change: call, fault: 'withheld' },
      { kind: 'fault', change: call, fault: 'timed-out' },
      does.commit(rows.work),
      does.offset(),
    ],
  },
  'refusal-blocks': { ...refusedCall, poisonHandling: { name: 'blocks' } },
  'refusal-drops': { ...refusedCall, poisonHandling: { name: 'drops' } },
  'refusal-spreads': { ...refusedCall, differences: [{ ...differs.missing('table', 'stock'), item: [['id', 'e2']] }] },
  'split-transaction': splitTransaction,
  'send-before-commit': sketches['dual-write'],
  'dual-write': {
    ...sketches['dual-write'],
    id: '1a',
    usual: [order, produce],
    diagnosis: { name: 'half-done', event: 'lost' },
    differences: [differs.missing('topic', 'order-events')],
    steps: [does.request, does.commit(rows.order), kill, does.response(null)],
  },
  'lost-update': { ...sketches['lost-update'], hasSecondInput: true },
  'check-then-act': {
    ...sketches['check-then-act'],
    usual: [order, offset],
    workload: { way: 'race', inputs: [0, 1], copies: 2, interleaves: false },
    differences: [{ ...differs.missing('table', 'orders'), kind: 'extra', isCopy: false }],
    steps: [
      [...does.record(), does.fault(order, 'held'), ...does.record(1), does.commit(rows.order)],
      [does.fault(order, 'released'), does.commit(rows.order), does.offset(2)],
    ],
  },
  backpressure: { ...sketches.backpressure, hasSecondInput: true },
  'fails-on-repeat': {
    ...sketches['fails-on-repeat'],
    more: {
      ...sketches['fails-on-repeat'].more,
      repeatedFailure: {
        kind: 'statement',
        code: '23505',
        message: 'duplicate key value violates unique constraint "inbox_pkey"',
      },
    },
  },
  'stops-trying': {
    ...sketches['no-ack'],
    outcome: 'needs-restart',
    steps: [...sketches['no-ack'].steps.slice(0, 2), restart, does.produce(), does.commit(rows.mark)],
  },
};
