import { toCommitEffect } from '../../../src/verify/model/side-effect.ts';
import { cdcSketches } from './cdc-sketches.ts';
import { heldWorkSketches } from './held-work-sketches.ts';
import { overlapSketches } from './overlap-sketches.ts';
import { readingSketches } from './reading-sketches.ts';
import { changes, differs, does, rows, type Sketch } from './result-fixtures.ts';

const { work, marker, marked, claim, offset, order, withOutbox, mark, produce, call } = changes;
const worker = { kind: 'commit', writes: [{ table: 'inbox', kind: 'update' }, ...work.writes] } as const;
const kill = does.service('killed', 'restarted');
const restart = does.service('stopped', 'restarted');
const consumer = { id: '1a', kind: 'kill', usual: [work, offset] } as const;
const duplicated = { diagnosis: { name: 'duplicated' }, differences: [differs.field('reserved', '4', '2')] } as const;
const lost = { diagnosis: { name: 'lost' }, differences: [differs.field('reserved', '0', '2')] } as const;
const lostEvent = {
  diagnosis: { name: 'half-done', event: 'lost' },
  differences: [differs.missing('topic', 'order-events')],
} as const;
const outboxRow = rows.withOutbox.slice(1);
const placed = [does.request, does.commit(rows.withOutbox), does.response(201)];

export const jump = {
  group: 'stock',
  topic: 'orders',
  partition: 0,
  offset: 0,
  resumedAt: 1,
  committed: 0,
  commitsOffsets: true,
  isDelivered: true,
  mayBeProcessed: false,
};

const sketchesByPattern = {
  'no-inbox': {
    ...consumer,
    ...duplicated,
    steps: [does.record(), does.commit(rows.work), kill, does.fetch(), does.commit(rows.again), does.offset(), restart],
  },
  'inbox-ignored': {
    ...consumer,
    ...duplicated,
    id: 'twice',
    kind: 'twice',
    usual: [marked, offset],
    steps: [does.record(), does.commit(rows.marked), does.offset(), does.record(0, true), does.commit(rows.again)],
  },
  'marker-last': {
    ...consumer,
    ...duplicated,
    usual: [work, marker, offset],
    steps: [does.record(), does.commit(rows.work), kill, does.fetch(), does.commit(rows.again)],
  },
  'select-then-insert': {
    ...consumer,
    ...duplicated,
    id: 'two-copies-1',
    kind: 'two-copies',
    usual: [marked, offset],
    steps: [
      does.record(),
      does.fault(marked, 'held'),
      does.service('frozen', 'second-copy'),
      does.fetch(),
      does.service('thawed'),
      does.fault(marked, 'released'),
      does.commit(rows.marked),
      does.commit(rows.again),
    ],
  },
  'repeated-request': {
    ...duplicated,
    id: '1c',
    kind: 'lost-reply',
    usual: [order],
    differences: [differs.extra('table', 'orders')],
    steps: [
      does.request,
      does.commit(rows.order),
      does.fault(order, 'lost-reply'),
      does.commit(rows.order),
      does.response(201),
    ],
  },
  'new-id': {
    ...duplicated,
    id: '3a',
    kind: 'kill',
    usual: [withOutbox, produce, mark],
    at: 1,
    differences: [differs.extra('topic', 'order-events')],
    steps: [placed, does.produce(), kill, does.produce(1), does.commit(rows.mark)],
  },
  'idempotency-key': {
    ...consumer,
    ...duplicated,
    usual: [call, work, offset],
    differences: [differs.extra('stub', 'payments', [['request', 'POST /charges']])],
    steps: [does.record(), does.call, kill, does.fetch(), does.call],
  },
  'starts-at-latest': {
    ...consumer,
    ...lost,
    id: 'hold-1',
    kind: 'hold',
    more: { startsAtLatest: true },
    steps: [does.record(), does.fault(work, 'held'), kill, restart],
  },
  'auto-commit': {
    ...consumer,
    ...lost,
    id: 'hold-1',
    kind: 'hold',
    steps: [does.record(), does.fault(work, 'held'), does.offset(), kill],
  },
  'offset-first': { ...consumer, ...lost, usual: [offset, work], steps: [does.record(), does.offset(), kill] },
  'marker-first': {
    ...consumer,
    ...lost,
    usual: [marker, work, offset],
    steps: [does.record(), does.commit(rows.marker), kill, does.fetch(), does.offset()],
  },
  'gives-up': {
    ...consumer,
    ...lost,
    id: 'outage-1',
    kind: 'outage',
    steps: [
      does.record(),
      Array(9)
        .fill([does.error(work, '53100'), does.fetch()])
        .flat(),
      does.offset(),
    ],
  },
  skipped: {
    ...consumer,
    ...lost,
    id: '1d',
    kind: 'error',
    more: { input: 1 },
    steps: [does.record(), does.error(work), does.record(1), does.commit(rows.work), does.offset(2)],
  },
  'false-success': {
    ...lost,
    id: '1b',
    kind: 'lost-request',
    usual: [order],
    differences: [differs.missing('table', 'orders')],
    steps: [does.request, does.fault(order, 'lost-request'), does.response(201)],
  },
  'in-memory': {
    ...consumer,
    ...lost,
    usual: [call, work],
    steps: [does.record(), does.call, does.service('killed', 'restarted'), does.offset()],
  },
  'marks-first': {
    ...lostEvent,
    id: '2a',
    kind: 'kill',
    usual: [withOutbox, mark, produce],
    at: 1,
    steps: [placed, does.commit(rows.mark), kill],
  },
  'no-ack': {
    ...lostEvent,
    id: '3d',
    kind: 'error',
    usual: [withOutbox, produce, mark],
    at: 1,
    steps: [placed, does.error(produce, 'UNKNOWN_SERVER_ERROR'), does.commit(rows.mark)],
  },
  'claim-stays': {
    ...lostEvent,
    id: '3b',
    kind: 'lost-request',
    usual: [withOutbox, claim, produce, mark],
    at: 2,
    differences: [differs.extra('table', 'outbox'), ...lostEvent.differences],
    steps: [placed, does.commit(rows.claim), does.fault(produce, 'lost-request')],
  },
  'kafka-transaction': {
    id: '2a',
    kind: 'kill',
    usual: [work, produce, changes.commitTransaction],
    at: 1,
    diagnosis: { name: 'duplicated' },
    differences: [differs.field('reserved', '4', '2')],
    steps: [
      does.record(),
      does.commit(rows.work),
      does.produce(),
      kill,
      does.abort,
      does.fetch(),
      does.commit(rows.again),
    ],
  },
  'read-uncommitted': {
    id: '2a',
    kind: 'kill',
    usual: [produce, changes.commitTransaction, work],
    diagnosis: { name: 'half-done', event: 'phantom' },
    differences: [differs.field('reserved', '4', '2')],
    more: { hasReadAborted: true },
    steps: [
      does.record(),
      does.produce(),
      kill,
      does.abort,
      does.commit(rows.work),
      does.produce(2),
      does.commit(rows.again),
    ],
  },
  'dual-write': {
    id: '2a',
    kind: 'kill',
    usual: [produce, order],
    diagnosis: { name: 'half-done', event: 'phantom' },
    differences: [differs.missing('table', 'orders')],
    steps: [does.request, does.produce(), kill, does.response(null)],
  },
  'fails-on-repeat': {
    id: 'twice',
    kind: 'twice',
    usual: [work, offset],
    diagnosis: { name: 'stuck', how: 'crash-loop', process: 'api' },
    differences: [],
    more: { log: ['duplicate key value violates unique constraint "inbox_pkey"', '\tat \u001b[31mhandle'] },
    steps: [
      does.record(),
      does.commit(rows.work),
      does.offset(),
      does.record(0, true),
      does.exit,
      Array(4)
        .fill([does.fetch(1), does.exit])
        .flat(),
    ],
  },
  'never-recovers': {
    ...consumer,
    ...lost,
    id: '1d',
    kind: 'error',
    diagnosis: { name: 'stuck', how: 'lag', group: 'stock', topic: 'orders', records: 1 },
    steps: [does.record(), does.error(work), restart],
  },
  leftover: {
    ...consumer,
    diagnosis: { name: 'stuck', how: 'no-start' },
    differences: [],
    more: { log: ['Waiting for changelog lock....'] },
    steps: [does.record(), does.commit(rows.work), kill],
  },
  parked: {
    ...consumer,
    ...lost,
    id: '1d',
    kind: 'error',
    diagnosis: { name: 'parked', sink: { kind: 'topic', name: 'orders.DLT' } },
    steps: [does.record(), does.error(work), does.offset()],
  },
  'took-for-refusal': {
    ...consumer,
    id: '1d',
    kind: 'error',
    diagnosis: { name: 'different' },
    differences: [differs.field('status', 'rejected', 'paid')],
    steps: [does.record(), does.error(work), does.commit(rows.work)],
  },
  overtakes: {
    id: '3d',
    kind: 'error',
    usual: [withOutbox, produce, mark],
    at: 1,
    diagnosis: { name: 'reordered', isForbidden: false },
    differences: [
      {
        sink: { kind: 'topic', name: 'order-events' },
        kind: 'early',
        count: { found: 2, expected: 2 },
        item: [
          ['key', 'o1'],
          ['value', 'paid'],
        ],
        before: [
          ['key', 'o1'],
          ['value', 'created'],
        ],
      },
    ],
    steps: [placed, does.error(produce, 'UNKNOWN_SERVER_ERROR'), does.produce(), does.produce(1)],
  },
  'stops-trying': {
    ...consumer,
    ...lost,
    id: '1b',
    kind: 'lost-request',
    outcome: 'needs-restart',
    steps: [
      does.record(),
      does.fault(work, 'lost-request'),
      does.record(1),
      restart,
      does.fetch(),
      does.commit(rows.work),
    ],
  },
  'not-retried': {
    ...consumer,
    ...lost,
    id: '1b',
    kind: 'lost-request',
    outcome: 'needs-restart',
    steps: [does.record(), does.fault(work, 'lost-request'), restart, does.fetch(), does.commit(rows.work)],
  },
  'not-repeatable': {
    ...consumer,
    diagnosis: { name: 'different' },
    more: { mayIgnore: ['stock.note', 'stock.tags.name'] },
    steps: [does.record(), does.commit(rows.work), kill, does.fetch(), does.commit(rows.again)],
    differences: [
      differs.field('note', `${'long '.repeat(40)}second`, `${'long '.repeat(40)}first`),
      differs.field('tags[0].name', null, ' a\u001b[2J\n'),
    ],
  },
  'acks-0': {
    ...lostEvent,
    id: '3b',
    kind: 'lost-request',
    usual: [withOutbox, produce, mark],
    at: 1,
    hints: [{ kind: 'no-acks', topic: 'order-events' }],
    steps: [placed, does.fault(produce, 'lost-request'), does.commit(rows.mark)],
  },
  'unlocked-worker': {
    ...duplicated,
    id: 'two-copies-2',
    kind: 'two-copies',
    usual: [marker, offset, worker],
    at: 2,
    steps: [
      [...does.record(), does.commit(rows.marker), does.offset(), does.fault(worker, 'held')],
      [...does.service('frozen', 'second-copy', 'thawed'), does.fault(worker, 'released')],
      [does.commit([...rows.again, { table: 'inbox', kind: 'update', before: ['e1'], after: ['e1'] }])],
    ],
  },
  ...overlapSketches,
  'command-ignores-error': {
    ...lost,
    id: '1b',
    kind: 'lost-request',
    usual: [order],
    differences: [differs.missing('table', 'orders')],
    steps: [
      does.request,
      does.fault(order, 'lost-request'),
      { kind: 'response', index: 2, status: 0, body: '', isCommand: true },
    ],
  },
  'marker-outside': {
    ...consumer,
    ...lost,
    id: '1b',
    kind: 'lost-request',
    hasHelpers: true,
    steps: [does.record(), does.fault(work, 'lost-request'), does.exit, does.fetch(), does.offset()],
  },
  ...cdcSketches,
  ...heldWorkSketches,
  ...readingSketches,
  'partly-deduplicated': {
    ...consumer,
    ...duplicated,
    usual: [toCommitEffect([...rows.order, ...rows.work]), offset],
    steps: [does.record(), does.commit([...rows.order, ...rows.work]), kill, does.fetch(), does.commit(rows.again)],
  },
  'outbox-first': {
    id: '1a',
    kind: 'kill',
    usual: [toCommitEffect(outboxRow), order, produce, mark],
    diagnosis: { name: 'half-done', event: 'phantom', isFromOutbox: true },
    differences: [differs.missing('table', 'orders')],
    steps: [does.request, does.commit(outboxRow), kill, does.response(null), does.produce(), does.commit(rows.mark)],
  },
  'ignores-offset': {
    ...consumer,
    ...lost,
    id: 'hold-1',
    kind: 'hold',
    more: { skipped: jump },
    steps: [does.record(), does.fault(work, 'held'), kill, restart],
  },
} satisfies Record<string, Sketch>;

/** Typical findings. Most are named after the frozen pattern that groups them for `known` entries. */
export const sketches: Readonly<Record<keyof typeof sketchesByPattern, Sketch>> = sketchesByPattern;
