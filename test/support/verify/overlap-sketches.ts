// Findings for a backlog, a race, a server restart and a poison record.

import { changes, differs, does, rows, type Sketch, type Step } from './result-fixtures.ts';

const { work, marked, offset, order, withOutbox, mark, produce } = changes;
const backlog = { way: 'backlog', inputs: [0, 1], copies: 1, interleaves: false } as const;
const race = { way: 'race', inputs: [2, 2], copies: 2, interleaves: false } as const;
const waits = (...between: Step[]): Step[] => [
  ...does.record().slice(0, 2),
  ...between,
  ...does.record(1).slice(0, 2),
  { kind: 'backlog', what: 'is-free' },
  does.fetch(1),
];
const lostRecord = {
  usual: [marked, offset],
  workload: backlog,
  diagnosis: { name: 'lost' },
  differences: [differs.missing('table', 'inbox'), differs.field('reserved', '2', '5')],
} as const;
const lostEvent = {
  diagnosis: { name: 'half-done', event: 'lost' },
  differences: [differs.missing('topic', 'order-events')],
} as const;
const garbage: Step = { kind: 'garbage', topic: 'orders' };
const dead = { kind: 'produce', topic: 'orders.DLT' } as const;
const second: Step = { kind: 'input', index: 2, isRepeat: true, toSecond: true };

export const overlapSketches = {
  'no-reconnect': {
    ...lostEvent,
    id: 'restart-postgres',
    kind: 'restart',
    usual: [withOutbox, produce, mark],
    outcome: 'needs-restart',
    faults: () => [{ kind: 'server-restart', server: 'postgres', input: 2 }],
    steps: [
      (['away', 'back'] as const).map((what): Step => ({ kind: 'server', server: 'postgres', what })),
      [does.request, does.commit(rows.withOutbox), does.response(201)],
      does.service('stopped', 'restarted'),
      does.produce(),
    ],
  },
  'missed-wake-up': {
    ...lostRecord,
    id: 'race-2',
    kind: 'race',
    at: 1,
    outcome: 'needs-restart',
    workload: { ...race, inputs: [0, 1], copies: 1 },
    faults: (faultPoint) => [{ kind: 'delay', faultPoint }],
    steps: [
      [...does.record(), does.commit(rows.marked), does.fault(offset, 'held'), ...does.record(1)],
      [does.fault(offset, 'released'), does.offset(), ...does.service('stopped', 'restarted'), does.fetch(1)],
    ],
  },
  'lost-update': {
    ...lostRecord,
    id: 'race-1',
    kind: 'race',
    differences: [differs.field('reserved', '3', '5')],
    faults: (faultPoint) => [{ kind: 'delay', faultPoint }],
    steps: [
      waits(),
      does.fault(marked, 'held'),
      does.fault(marked, 'released'),
      does.commit(rows.marked),
      does.commit(rows.marked),
      does.offset(2),
    ],
  },
  'check-then-act': {
    id: 'race-1',
    kind: 'race',
    usual: [order],
    workload: race,
    diagnosis: { name: 'duplicated' },
    differences: [differs.extra('table', 'orders')],
    faults: (faultPoint) => [{ kind: 'delay', faultPoint }],
    steps: [
      [does.request, does.fault(order, 'held'), second, does.commit(rows.order), does.response(201)],
      [does.fault(order, 'released'), does.commit(rows.order), does.response(201)],
    ],
  },
  cursor: {
    ...lostEvent,
    id: 'race-1',
    kind: 'race',
    usual: [withOutbox, produce],
    workload: { ...race, inputs: [2, 0], copies: 1 },
    faults: (faultPoint) => [{ kind: 'delay', faultPoint }],
    steps: [
      [does.request, does.fault(withOutbox, 'held'), ...does.record(), does.commit(rows.withOutbox), does.produce()],
      [does.fault(withOutbox, 'released'), does.commit(rows.withOutbox), does.response(201)],
    ],
  },
  unordered: {
    id: 'backlog-1',
    kind: 'backlog',
    usual: [withOutbox, produce, mark],
    workload: backlog,
    faults: () => [],
    diagnosis: { name: 'reordered', isForbidden: true },
    differences: [
      {
        sink: { kind: 'topic', name: 'order-events' },
        kind: 'early',
        count: { found: 2, expected: 2 },
        item: [['value', 'paid']],
        before: [['value', 'created']],
      },
    ],
    steps: [waits(), does.commit(rows.withOutbox), does.commit(rows.withOutbox), does.produce(), does.produce(1)],
  },
  'sends-in-background': {
    ...lostEvent,
    id: 'hold-2',
    kind: 'hold',
    usual: [work, produce, offset],
    at: 1,
    steps: [
      does.record(),
      does.commit(rows.work),
      does.fault(produce, 'held'),
      does.offset(),
      does.service('killed', 'restarted'),
    ],
  },
  shutdown: {
    ...lostRecord,
    id: 'deploy-1',
    kind: 'deploy',
    faults: (faultPoint) => [{ kind: 'sigterm', faultPoint }],
    steps: [
      [...waits(), does.fault(marked, 'held'), ...does.service('terminated'), does.fault(marked, 'released')],
      [does.commit(rows.marked), does.offset(2), ...does.service('restarted')],
    ],
  },
  revoked: {
    ...lostRecord,
    id: 'rebalance-1',
    kind: 'rebalance',
    faults: (faultPoint) => [{ kind: 'join', faultPoint }],
    steps: [
      [...waits(), does.fault(marked, 'held'), ...does.service('second-copy'), does.fault(marked, 'released')],
      [does.commit(rows.marked), does.offset(2)],
    ],
  },
  'dead-letter-write': {
    ...lostRecord,
    id: 'statement-2+1d',
    kind: 'recovery',
    workload: { way: 'serial' },
    faults: (faultPoint) => [
      { kind: 'statement', input: 0, shape: 'UPDATE stock SET reserved = $1', trouble: 'deadlock' },
      { kind: 'error', faultPoint: { ...faultPoint, change: dead } },
    ],
    steps: [
      does.record(),
      { kind: 'statement-fault', shape: 'UPDATE stock SET reserved = $1', code: '40P01' },
      does.error(dead, 'UNKNOWN_SERVER_ERROR'),
      does.offset(),
    ],
  },
  'poison-blocks': {
    ...lostRecord,
    id: 'poison-1',
    kind: 'poison',
    poisonHandling: { name: 'blocks' },
    faults: () => [{ kind: 'garbage', input: 1 }],
    steps: [waits(garbage), does.commit(rows.marked)],
  },
  'poison-drops': {
    ...lostRecord,
    id: 'poison-2',
    kind: 'poison',
    poisonHandling: { name: 'drops' },
    faults: () => [{ kind: 'refusal', input: 0, shape: 'INSERT INTO inbox VALUES ($1)', value: 'e1' }],
    steps: [
      waits(),
      { kind: 'statement-fault', shape: 'INSERT INTO inbox VALUES ($1)', code: '22021' },
      does.offset(2),
    ],
  },
  'poison-parks-key': {
    ...lostRecord,
    id: 'poison-2',
    kind: 'poison',
    diagnosis: { name: 'parked', sink: { kind: 'table', name: 'dead_letters' } },
    faults: () => [{ kind: 'refusal', input: 0, shape: 'UPDATE stock SET reserved = $1', value: 'e1' }],
    steps: [
      does.record(),
      { kind: 'statement-fault', shape: 'UPDATE stock SET reserved = $1', code: '22000' },
      does.offset(2),
    ],
  },
  'poison-spreads': {
    ...lostRecord,
    id: 'poison-1',
    kind: 'poison',
    faults: () => [{ kind: 'garbage', input: 1 }],
    steps: [waits(garbage), does.commit(rows.marked), does.offset(3)],
  },
} satisfies Record<string, Sketch>;
