// Handwritten `verify` results.

import type { RowChange } from '../../../src/common/model/sql.ts';
import { createBatch } from '../../../src/servers/kafka/protocol/record-text.ts';
import { internalClientId } from '../../../src/servers/wire/kafka/internal-client.ts';
import type { Difference, Item } from '../../../src/verify/compare/difference.ts';
import type { BaselineSummary, Finding, PoisonHandling, ScheduleResult } from '../../../src/verify/model/result.ts';
import type { Fault, FaultPoint, Schedule, SideEffect, Workload } from '../../../src/verify/model/schedule.ts';
import { toCommitEffect } from '../../../src/verify/model/side-effect.ts';
import type { State } from '../../../src/verify/model/state.ts';
import type { TimelineEvent, UntimedEvent } from '../../../src/verify/model/timeline.ts';
import type { Invocation, ReportSubject } from '../../../src/verify/report/view.ts';
import type { Input, Service } from '../../../src/verify/service-file/service.ts';

const record = (value: string): Input => ({
  kind: 'send',
  topic: 'orders',
  partition: null,
  key: 'anna',
  value,
  headers: [],
});

export const service: Service = {
  file: 'service.yaml',
  folder: '/shop',
  setup: [{ kind: 'run', run: './bin/migrate', cwd: '.', env: {} }],
  topics: [],
  env: {},
  files: [],
  processes: [{ name: 'api', run: './bin/api', cwd: '.', env: {}, port: null }],
  helpers: [],
  stubs: [],
  input: [
    record('{"id":"e1"}'),
    record('{"id":"e2"}'),
    { kind: 'http', to: 'api', method: 'POST', path: '/orders', headers: {}, body: '{}', idempotent: false },
  ],
  ignore: [],
  compare: [],
  ordered: [],
  elsewhere: { relay: false, offsets: false },
  allowsMultipleInstances: true,
  poison: null,
  known: [],
  isolate: false,
  sources: [],
  postgres: { port: null, connects: 'at-start' },
  kafka: { port: null },
  recoveryTimeout: 70_000,
  startTimeout: 60_000,
  parallel: true,
};

function commandOf({ target, setup, send }: Invocation, replay?: string): string {
  const flags = [...setup.map((path) => `--setup ${path}`), ...send.map((input) => `--send ${input}`)];
  return [
    'inbox-sim verify',
    /\s/.test(target) ? `'${target}'` : target,
    ...flags,
    ...(replay ? ['--replay', replay] : []),
  ].join(' ');
}

export const ofFile: ReportSubject = {
  service,
  invocation: { target: 'service.yaml', send: [], setup: [] },
  replay: null,
  part: null,
  isVerbose: false,
  shard: null,
  budget: 1_800_000,
  isStrict: false,
  hasRealKafka: false,
  verifyCommand: commandOf,
  lessonCommand: (lesson) => `inbox-sim run ${lesson}`,
};

export const ofCommand: ReportSubject = {
  ...ofFile,
  service: { ...service, file: null, setup: [] },
  invocation: { target: './a', send: ['orders=e.jsonl'], setup: [] },
};

const column = (name: string, isKey = false) => ({ name, type: 'text', isKey, sequence: null, references: null });
const start: State = {
  tables: [{ name: 'stock', columns: [column('product', true), column('reserved')], rows: [['tea', '0']] }],
  records: [],
  calls: [],
  deleted: [],
  period: { from: 0, to: 0 },
};

const insert = (table: string): RowChange => ({ table, kind: 'insert', before: null, after: ['e1'] });
export const rows = {
  work: [{ table: 'stock', kind: 'update', before: ['tea', '0'], after: ['tea', '2'] }],
  again: [{ table: 'stock', kind: 'update', before: ['tea', '2'], after: ['tea', '4'] }],
  marker: [insert('inbox')],
  marked: [insert('inbox'), { table: 'stock', kind: 'update', before: ['tea', '0'], after: ['tea', '2'] }],
  claim: [{ table: 'outbox', kind: 'update', before: ['e1'], after: ['e1'] }],
  order: [insert('orders')],
  withOutbox: [insert('orders'), insert('outbox')],
  mark: [{ table: 'outbox', kind: 'delete', before: ['e1'], after: null }],
} satisfies Record<string, RowChange[]>;

export const changes = {
  work: toCommitEffect(rows.work),
  marker: toCommitEffect(rows.marker),
  marked: toCommitEffect(rows.marked),
  claim: toCommitEffect(rows.claim),
  order: toCommitEffect(rows.order),
  withOutbox: toCommitEffect(rows.withOutbox),
  mark: toCommitEffect(rows.mark),
  offset: { kind: 'offset-commit', group: 'stock', topic: 'orders' },
  produce: { kind: 'produce', topic: 'order-events' },
  commitTransaction: { kind: 'commit-transaction' },
  call: { kind: 'call', stub: 'payments', method: 'POST' },
} satisfies Record<string, SideEffect>;

export type Step = UntimedEvent;

function appended(topic: string, clientId: string, baseOffset: number): Step {
  const batch = { ...createBatch({ key: 'anna', value: `{"id":"e${baseOffset + 1}"}`, headers: [] }, 0), baseOffset };
  return { kind: 'broker', event: { kind: 'batch-appended', topic, partition: 0, clientId, batch, at: 0 } };
}

export const does = {
  fetch: (offset = 0, start = offset): Step => ({ kind: 'fetched', topic: 'orders', partition: 0, start, offset }),
  record: (index = 0, isRepeat = false): Step[] => [
    { kind: 'input', index, isRepeat },
    appended('orders', internalClientId, index + Number(isRepeat)),
    does.fetch(index + Number(isRepeat)),
  ],
  request: { kind: 'input', index: 2, isRepeat: false } as Step,
  response: (status: number | null): Step => ({ kind: 'response', index: 2, status, body: '' }),
  commit: (written: readonly RowChange[]): Step => ({ kind: 'commit', rows: written }),
  offset: (offset = 1): Step => ({
    kind: 'broker',
    event: {
      kind: 'offset-committed',
      clientId: 'shop',
      group: 'stock',
      topic: 'orders',
      partition: 0,
      previous: null,
      offset,
      at: 0,
    },
  }),
  abort: {
    kind: 'broker',
    event: {
      kind: 'transaction-ended',
      outcome: 'abort',
      cause: 'timeout',
      transactionalId: 'copier',
      transaction: 1,
      clientId: 'shop',
      producerId: 1,
      producerEpoch: 0,
      at: 0,
    },
  } as Step,
  produce: (offset = 0) => appended('order-events', 'shop', offset),
  call: { kind: 'call', call: { stub: 'payments', method: 'POST', path: '/charges', headers: {}, body: '{}' } } as Step,
  fault: (change: SideEffect, fault: 'lost-request' | 'lost-reply' | 'held' | 'released' | 'timed-out'): Step => ({
    kind: 'fault',
    change,
    fault,
  }),
  error: (change: SideEffect, code = '40001'): Step => ({ kind: 'fault', change, fault: 'error', code }),
  service: (...whats: Extract<TimelineEvent, { kind: 'service' }>['what'][]): Step[] =>
    whats.map((what) => ({ kind: 'service', what })),
  exit: { kind: 'exited', process: 'api', status: 'exit 1' } as Step,
};

export const differs = {
  field: (field: string, found: string | null, expected: string, name = 'stock'): Difference => ({
    sink: { kind: 'table', name },
    kind: 'changed',
    item: [['product', 'tea']],
    fields: [{ field, found, expected }],
    count: { found: 1, expected: 1 },
  }),
  extra: (kind: Difference['sink']['kind'], name: string, item: Item = [['id', 'e1']]): Difference => ({
    sink: { kind, name },
    kind: 'extra',
    item,
    isCopy: true,
    count: { found: 2, expected: 1 },
  }),
  missing: (kind: Difference['sink']['kind'], name: string): Difference => ({
    sink: { kind, name },
    kind: 'missing',
    item: [['id', 'e1']],
    count: { found: 0, expected: 1 },
  }),
};

export function faultPointsOf(usual: readonly SideEffect[], input: number): FaultPoint[] {
  return usual.map((change, at) => ({ change, input, occurrence: 1, next: usual[at + 1] ?? null }));
}

export interface Sketch {
  readonly id: string;
  readonly kind: Schedule['kind'];
  /** The input's side effects in a fault-free run, and the one that the fault targets. */
  readonly usual: readonly SideEffect[];
  readonly at?: number;
  readonly steps: readonly (Step | readonly Step[])[];
  readonly diagnosis: Finding['diagnosis'];
  readonly differences: readonly Difference[];
  readonly more?: Partial<Finding>;
  readonly outcome?: 'needs-restart' | 'not-confirmed';
  /** Used instead of a finding for a poison record. */
  readonly poisonHandling?: PoisonHandling;
  /** Derived from the kind by default. */
  readonly workload?: Workload;
  readonly hints?: BaselineSummary['hints'];
  readonly hasHelpers?: true;
  readonly hasNoGroup?: true;
  /** Whether input 2 has the same side effects in the baseline. */
  readonly hasSecondInput?: true;
  readonly faults?: (faultPoint: FaultPoint) => Fault[];
}

export function made(sketch: Sketch) {
  const { id, kind, usual, at = 0, steps, diagnosis, differences, more, outcome, poisonHandling } = sketch;
  const timeline = steps.flat().map((step, index): TimelineEvent => ({ ...step, at: 10 * index }));
  const input = timeline.find((event) => event.kind === 'input')?.index ?? 0;
  const faultPoints = faultPointsOf(usual, input);
  const faultPoint = faultPoints[at] as FaultPoint;
  const single = kind === 'twice' ? [] : [{ kind: kind === 'two-copies' ? 'takeover' : kind, faultPoint } as Fault];
  const schedule: Schedule = {
    id,
    kind,
    faults: sketch.faults?.(faultPoint) ?? single,
    workload: sketch.workload ?? { way: kind === 'twice' ? kind : 'serial' },
  };
  const finding: Finding = {
    diagnosis,
    input,
    differences,
    startsAtLatest: false,
    hasReadAborted: false,
    mayIgnore: [],
    log: [],
    newLogLines: [],
    ...more,
  };
  const result: ScheduleResult = {
    schedule,
    outcome: poisonHandling
      ? { kind: 'poison', poisonHandling, isAccepted: false }
      : { kind: outcome ?? 'finding', finding },
    questions: [],
    start,
    timeline,
    milliseconds: 1500,
  };
  const isSentAhead = schedule.workload.way === 'serial' && finding.input !== input;
  const baselineSummary: BaselineSummary = {
    faultPoints:
      isSentAhead || sketch.hasSecondInput
        ? [...faultPoints, ...faultPointsOf(usual, isSentAhead ? finding.input : 1)]
        : faultPoints,
    groups: sketch.hasNoGroup ? [] : [{ group: 'stock', topics: ['orders'] }],
    numbered: faultPoints,
    inputs: [
      ...Array(2).fill({ status: null, writes: ['UPDATE stock SET reserved = reserved + $1 WHERE product = $2'] }),
      { status: 201, writes: ['INSERT INTO orders (id) VALUES ($1)', 'INSERT INTO outbox (payload) VALUES ($1)'] },
    ],
    inboxes: ['inbox'],
    outboxes: ['outbox'],
    hints: sketch.hints ?? [],
    ...(sketch.hasHelpers && { hasHelpers: true }),
    warnings: [],
  };
  return { result, finding, baselineSummary };
}
