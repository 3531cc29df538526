import { changes, differs, does, rows, type Sketch } from './result-fixtures.ts';

const target = { input: 1, topic: 'orders' };
const sent = does.record(1).slice(0, 2);
const consumer = { usual: [changes.marked, changes.offset], differences: [differs.missing('table', 'inbox')] };
const stuck = { ...consumer, diagnosis: { name: 'stuck', how: 'not-resumed', topic: 'orders' } } as const;
const afterRetention: Sketch = {
  ...stuck,
  id: 'retention-1',
  kind: 'retention',
  faults: () => [{ kind: 'retention', ...target }],
  steps: [does.service('terminated'), { kind: 'retention', topic: 'orders' }, sent, does.service('restarted')],
};
const long = {
  id: 'long-backlog',
  kind: 'long-backlog',
  workload: { way: 'long-backlog', counts: [0, 50, 50] },
  faults: () => [],
} as const;
const release = { kind: 'backlog', what: 'is-free' } as const;

export const readingSketches = {
  'fetch-not-retried': {
    ...stuck,
    id: 'fetch-1',
    kind: 'fetch',
    faults: () => [{ kind: 'fetch', ...target, code: 'NOT_LEADER_OR_FOLLOWER' }],
    steps: [sent, { kind: 'fetch-fault', topic: 'orders', code: 'NOT_LEADER_OR_FOLLOWER' }],
  },
  'offset-not-reset': afterRetention,
  'resets-to-latest': { ...afterRetention, diagnosis: { name: 'lost' } },
  'awaits-deleted-offset': {
    ...afterRetention,
    faults: () => [{ kind: 'retention', ...target, startupTopic: 'snapshots' }],
    steps: [does.service('terminated'), sent, does.service('restarted'), { kind: 'retention', topic: 'snapshots' }],
  },
  'batch-boundary': {
    ...long,
    ...consumer,
    diagnosis: { name: 'lost' },
    steps: [sent, release, does.fetch(50), does.commit(rows.marked), does.offset(51)],
  },
  'batch-order': {
    ...long,
    usual: [changes.withOutbox, changes.produce, changes.mark],
    diagnosis: { name: 'reordered', isForbidden: true },
    differences: [{ ...differs.missing('topic', 'order-events'), kind: 'early', before: [['id', 'e0']] }],
    steps: [does.request, does.commit(rows.withOutbox), does.response(201), release, does.produce()],
  },
} satisfies Record<string, Sketch>;
