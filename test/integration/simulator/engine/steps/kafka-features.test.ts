import { afterAll, expect, test } from 'vitest';
import { FAULT_KINDS } from '../../../../../src/common/model/fault.ts';
import { TRANSACTION_OPERATIONS } from '../../../../../src/common/model/names.ts';
import { possibleFaults } from '../../../../../src/explore/stepping/manual-run.ts';
import { findStops } from '../../../../../src/explore/stepping/stops.ts';
import type { Run } from '../../../../../src/simulator/engine/run.ts';
import { eventsOf } from '../../../../../src/simulator/trace/steps.ts';
import { operationLine, operationLines, play } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const scenario = (steps: readonly string[], more = '') => `id: s
topics: {in: {partitions: 1, records: [{value: {event_id: a}}]}, out: {partitions: 1}, wide: {partitions: 2}}
events: {b: {topic: out, value: {event_id: b}}, c: {topic: out, value: {event_id: c}}}
groups:
  g: {topic: in, reset: earliest}
  readers: {topic: out, reset: earliest}
  both: {topics: [out, wide], reset: earliest}
actors:
  T: {group: g, producer: {transactional.id: x}}
  R: {group: readers, consumer: {isolation.level: read_committed}}
  B: {group: both}
${more}
steps:
${steps.map((step) => `  - ${step}`).join('\n')}`;

const opened = ['T: init-transactions', 'T: begin-transaction', 'T: {produce: b}'];

function unmet({ trace }: Run) {
  return trace.filter(
    (event) =>
      (event.kind === 'expectation' && !event.met) || event.kind === 'step-skipped' || event.kind === 'fault-unfired',
  );
}

async function passes(steps: readonly string[], more = ''): Promise<Run> {
  const run = await play(server, scenario(steps, more));
  expect(unmet(run)).toEqual([]);
  return run;
}

const faults = [
  ['crash-before', 'crashed/nothing'],
  ['crash-after', 'crashed/done'],
  ['lost-request', 'ok/done late'],
  ['lost-reply', 'ok/done late'],
  ['{kind: lost-request, retries: fail}', 'no-reply/nothing REQUEST_TIMED_OUT'],
  ['{kind: lost-reply, retries: fail}', 'no-reply/done REQUEST_TIMED_OUT'],
  ['{error: COORDINATOR_NOT_AVAILABLE}', 'error/refused COORDINATOR_NOT_AVAILABLE'],
  ['{delay: 1s}', 'ok/done late'],
  ['{late-reply: 1s}', 'ok/done late'],
] as const;

/** The steps before each call, the call, and the coordinator's state and pending offsets without and with its effect. */
const calls = [
  ['init-transactions', [], 'init-transactions', [undefined, 0], ['ready', 0]],
  ['send-offsets', opened, '{send-offsets: 1}', ['open', 0], ['open', 1]],
  ['commit-transaction', opened, 'commit-transaction', ['open', 0], ['committed', 0]],
  ['abort-transaction', opened, 'abort-transaction', ['open', 0], ['aborted', 0]],
] as const;

test.each(calls)('every fault hits %s', async (name, before, call, without, done) => {
  expect(possibleFaults(name)).toEqual(FAULT_KINDS);
  for (const [fault, views] of faults) {
    const { trace, world } = await passes([...before, `{T: ${call}, fault: ${fault}}`, 'advance: 1s']);
    expect(operationLines(trace).at(-1)).toBe(`${name} ${views}`);
    expect([world.transactions.get('x')?.state, world.pendingOffsets.length]).toEqual(
      views.includes('done') ? done : without,
    );
  }
  expect(calls.map(([args]) => args)).toEqual(TRANSACTION_OPERATIONS);
});

test.each([
  ['crash-before', 0],
  ['crash-after', 1],
])('%s hits begin-transaction, which sends nothing to the broker', async (fault, begun) => {
  expect(possibleFaults('begin-transaction')).toEqual(['crash-before', 'crash-after']);
  const { trace, world } = await passes(['T: init-transactions', `{T: begin-transaction, fault: ${fault}}`]);
  expect(operationLines(trace).at(-1)).toBe('begin-transaction crashed/nothing');
  expect(eventsOf(trace, 'transaction-began')).toHaveLength(begun);
  expect([world.transactions.get('x')?.state, world.processes.get('T')?.alive]).toEqual(['ready', false]);
});

const started = opened.slice(0, 2);
const delayed = '{T: {produce: b}, fault: {delay: 1s}}';
const queued = '{T: {enqueue: b}, as: q}';
const abortedB = '[{event: b, transaction: aborted}, {marker: abort}]';

test.each([
  ['an abort waits for a delayed record', [delayed, 'T: abort-transaction'], abortedB],
  [
    'and for one that the client retries',
    [queued, '{T: {ack: q}, fault: lost-request}', 'T: abort-transaction'],
    abortedB,
  ],
  ['it drops a record that has not left the buffer', [queued, 'T: abort-transaction'], '[]'],
  ['a commit waits too', [delayed, 'T: commit-transaction'], '[{event: b, transaction: committed}, {marker: commit}]'],
  [
    'a delayed record arrives although its transaction has failed',
    [delayed, '{T: {produce: {event: c, topic: wide}}, fault: lost-request}'],
    '[{event: b, transaction: open}]',
  ],
])('%s', async (_, steps, log) => {
  await passes([...started, ...steps, 'advance: 1s', `check: {log: {out: {0: ${log}}}}`]);
});

test('a record that the producer abandoned cannot leak into the next transaction', async () => {
  const { trace } = await passes([
    ...started,
    queued,
    '{T: {ack: q}, fault: {delay: 1s}}',
    'T: {nack: q}',
    'T: abort-transaction',
    'T: begin-transaction',
    'advance: 1s',
    'T: {produce: c}',
    '{T: commit-transaction, expect: {log: {out: {0: [c, {marker: commit}]}}}}',
  ]);
  expect(operationLines(trace).at(-3)).toBe('produce error/refused INVALID_PRODUCER_EPOCH late');
});

test('a late commit holds up the producer, and its expectation waits for the reply', async () => {
  const commit = '{T: commit-transaction, fault: {delay: 1s}, expect: {client: ok, transactions: {x: committed}}}';
  const run = await play(
    server,
    scenario([...opened, commit, 'T: begin-transaction', 'T: fetch', 'advance: 1s', 'T: begin-transaction']),
  );
  expect(unmet(run)).toEqual([{ kind: 'step-skipped', why: 'waiting', subject: 'T' }]);
});

test('the late commit of a crashed producer cannot end the transaction of its successor', async () => {
  const { trace } = await passes([
    ...opened,
    '{T: commit-transaction, fault: {delay: arrives}}',
    'crash: T',
    'restart: T',
    ...opened,
    '{check: {log: {out: {0: [{transaction: aborted}, {marker: abort}, {transaction: open}]}}}, label: arrives}',
  ]);
  expect(operationLines(trace).at(-1)).toMatch(/^commit-transaction crashed\/refused \w+ late$/);
});

test('the coordinator aborts a transaction after its timeout, and consumers resume', async () => {
  const { trace } = await passes([
    ...opened,
    'T: {send-offsets: 1}',
    'publisher: {produce: c}',
    'advance: 59s',
    '{R: fetch, expect: {records: [], last-stable-offset: {out: {0: 0}}, high-watermark: {out: {0: 2}}}}',
    'advance: 11s',
    '{R: fetch, expect: {records: [c], last-stable-offset: {out: {0: 3}}, offsets: {g: {in: {0: "-"}}}}}',
    '{T: commit-transaction, expect: {client: error}}',
  ]);
  expect(eventsOf(trace, 'transaction-changed').map(({ state, cause }) => [state, cause])).toEqual([
    ['ready', undefined],
    ['open', undefined],
    ['aborted', 'timeout'],
  ]);
  expect(eventsOf(trace, 'operation').find(({ name }) => name === 'fetch')?.result).toEqual({
    kind: 'records',
    records: [],
    obstacle: { kind: 'transaction', topic: 'out', partition: 0, offset: 0 },
  });
});

test('ending an empty transaction sends nothing, so no fault can be injected there', async () => {
  const { trace } = await passes([
    'T: init-transactions',
    'T: begin-transaction',
    'broker: down',
    'T: commit-transaction',
  ]);
  expect(operationLines(trace)).toEqual(['init-transactions ok/done', 'commit-transaction ok/nothing']);
  expect(findStops(trace).map(({ next }) => next?.operation)).toEqual([
    'init-transactions',
    undefined,
    undefined,
    undefined,
  ]);
});

test('a call that the client rejects is an operation, which a step must expect', async () => {
  const run = await play(server, scenario(['T: begin-transaction', '{B: {pause: {topic: wide, partition: 1}}}']));
  expect(eventsOf(run.trace, 'operation').map((event) => [operationLine(event), event.error?.producerState])).toEqual([
    ['begin-transaction not-sent/nothing IllegalStateException', 'uninitialized'],
  ]);
  expect(unmet(run)).toMatchObject([{ subject: 'error', found: ['IllegalStateException'] }]);
});

test('a consumer without "subscribe" reads every partition of each topic', async () => {
  await passes([
    'publisher: {produce: b}',
    'publisher: {produce: {event: c, topic: wide, partition: 1}}',
    'B: {pause: {topic: wide}}',
    '{B: fetch, expect: {records: [b], paused: {B: {wide: [0, 1]}}}}',
    'B: resume',
    'B: {seek: {topic: out, partition: 0, offset: 0}}',
    '{B: {fetch: {topic: wide}}, expect: {records: [c]}}',
    '{B: fetch, expect: {records: [b], paused: {B: []}}}',
  ]);
});

test('a process commits each record in its own topic, and can be paused', async () => {
  const value = (id: string) =>
    `{event_id: ${id}, ticket_id: k, from_status: open, to_status: closed, changed_at: "2026-10-03T08:00:00Z"}`;
  await passes(
    [
      `publisher: {produce: {topic: out, value: ${value('e1')}}}`,
      `publisher: {produce: {topic: wide, partition: 0, count: 2, value: ${value('e2')}}}`,
      'p: {pause: {topic: wide}}',
      '{run: {process: p, until: idle}, expect: {offsets: {both: {out: {0: 1}, wide: {0: "-"}}}}}',
      'p: resume',
      '{run: {process: p, until: idle}, expect: {offsets: {both: {out: {0: 1}, wide: {0: 2}}}}}',
    ],
    'databases: {db: {schema: history}}\nprocesses: {p: {program: history, group: both, database: db}}',
  );
});

test.each([
  ['log: {out: {0: [b]}}', ['b'], ['b', '{offset: "1", marker: "abort"}']],
  ['log: {out: {0: [b, ~]}}', ['b', '~'], ['b', '{offset: "1", marker: "abort"}']],
  [
    'log: {out: {0: [{marker: abort}, {marker: commit}]}}',
    ['{marker: "abort"}', '{marker: "commit"}'],
    ['{offset: "0", event: "b"}', '{marker: "abort"}'],
  ],
  ['last-stable-offset: {out: {0: 0}}', ['0'], ['2']],
  ['transactions: {x: committed}', ['committed'], ['aborted']],
  ['paused: {B: {wide: [1], out: [0]}}', ['out-0, wide-1'], ['-']],
])('%s is not met after an abort', async (state, expected, found) => {
  const run = await play(server, scenario([...opened, 'T: abort-transaction', `check: {${state}}`]));
  expect(unmet(run)).toMatchObject([{ expected, found }]);
});
