import { changes, differs, does, rows, type Sketch } from './result-fixtures.ts';

const { withOutbox, produce } = changes;
const confirm = { kind: 'confirm', source: 'events' } as const;
const lostEvent = {
  diagnosis: { name: 'half-done', event: 'lost' },
  differences: [differs.missing('topic', 'order-events')],
} as const;
const placed = [does.request, does.commit(rows.withOutbox), does.response(201)];

/** The findings of a relay that reads a replication slot. */
export const cdcSketches: Readonly<Record<'confirms-first' | 'starts-ahead' | 'silent-stream', Sketch>> = {
  'confirms-first': {
    ...lostEvent,
    id: 'hold-1',
    kind: 'hold',
    usual: [withOutbox, confirm, produce],
    at: 2,
    steps: [
      placed,
      [{ kind: 'decoded', source: 'events' }, does.fault(produce, 'held'), confirm],
      does.service('killed', 'restarted'),
    ],
  },
  'starts-ahead': {
    ...lostEvent,
    id: '1a',
    kind: 'kill',
    usual: [withOutbox, produce, confirm],
    at: 0,
    steps: [does.request, does.commit(rows.withOutbox), does.service('killed', 'restarted')],
  },
  'silent-stream': {
    ...lostEvent,
    id: 'restart-silent',
    kind: 'restart',
    usual: [withOutbox, produce, confirm],
    outcome: 'needs-restart',
    faults: () => [{ kind: 'server-restart', server: 'postgres', input: 2, isSilent: true }],
    steps: [
      { kind: 'server', server: 'postgres', what: 'silent' },
      placed,
      does.service('stopped', 'restarted'),
      does.produce(),
    ],
  },
};
