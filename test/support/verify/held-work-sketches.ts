// Findings for inputs that arrive while an earlier one is held or parked.

import { changes, differs, does, rows, type Sketch } from './result-fixtures.ts';

const { marked, offset, withOutbox, mark, call } = changes;
const spaced = { way: 'spaced', inputs: [0, 1], copies: 1, interleaves: false } as const;
const lostRecord = {
  usual: [marked, offset],
  diagnosis: { name: 'lost' },
  differences: [differs.missing('table', 'inbox'), differs.field('reserved', '2', '5')],
} as const;
const held = [...does.record(), does.fault(marked, 'held'), ...does.record(1)];
const kill = does.service('killed', 'restarted');
const park = does.commit([{ table: 'dead_letters', kind: 'insert', before: null, after: ['e1'] }]);
const replayed = {
  ...lostRecord,
  id: '1d',
  kind: 'error',
  steps: [does.record(), does.error(marked), park, does.offset(), does.request, does.response(200)],
  more: { input: 2, replay: { isReordered: false } },
} as const;

export const heldWorkSketches = {
  backpressure: {
    ...lostRecord,
    id: 'slow-1',
    kind: 'slow',
    workload: spaced,
    faults: (faultPoint) => [{ kind: 'stall', faultPoint }],
    steps: [held, does.fault(marked, 'released'), does.commit(rows.marked), does.offset(2)],
  },
  'highest-offset': {
    ...lostRecord,
    id: 'hold-3',
    kind: 'hold',
    workload: spaced,
    steps: [held, does.commit(rows.marked), does.offset(2), kill],
  },
  'highest-mark': {
    id: 'hold-4',
    kind: 'hold',
    usual: [withOutbox, call, mark],
    at: 1,
    workload: { ...spaced, way: 'backlog' },
    diagnosis: { name: 'half-done', event: 'lost' },
    differences: [differs.missing('stub', 'payments')],
    steps: [
      does.record(),
      does.commit(rows.withOutbox),
      does.fault(call, 'held'),
      does.call,
      does.commit(rows.mark),
      kill,
    ],
  },
  'replay-unordered': {
    ...replayed,
    diagnosis: { name: 'different' },
    differences: [differs.field('status', 'paid', 'shipped')],
    more: { input: 2, replay: { isReordered: true } },
  },
  'replay-drops': replayed,
  'replay-repeats': {
    ...replayed,
    diagnosis: { name: 'duplicated' },
    differences: [differs.field('reserved', '7', '5')],
  },
} satisfies Record<string, Sketch>;
