import { expect, test } from 'vitest';
import { identify, inventCopy } from '../../../../src/explore/conditions/identity.ts';
import { readWorkload, toStep } from '../../../../src/explore/conditions/inputs.ts';
import { bundledText } from '../../../support/bundled.ts';
import { toBase } from '../../../support/conditions/check.ts';

function listCopies({ topic = '', group = 'reset: earliest', invariant = 'drained', step = 'run: sink' }) {
  const workload = readWorkload(
    toBase(`
id: inputs
databases: { shop: { schema: "CREATE TABLE t (a text, b text, n int)" } }
topics: { orders: { partitions: 1, ${topic} } }
groups: { sink: { topic: orders, ${group} } }
processes:
  sink: { program: handler, database: shop, group: sink, code: commit offset }
  api: { program: endpoint, database: shop, code: respond 200 }
invariants: [${invariant}]
steps: [{ ${step} }]
`),
  );
  return workload.inputs.map((input) => [identify(workload, input), toStep(inventCopy(workload, input, 2))]);
}

const produce = (record: object) => ({
  yaml: `producer: { produce: ${JSON.stringify({ topic: 'orders', ...record })} }`,
});
const fact = (fields: string) => `once-per-fact: { table: shop.t, fact: ${fields} }`;
const counter = 'counter-matches-events: { counter: shop.t.n, topic: orders, key: b }';

test('a copy gets a new event id and fact, and a key that equals one follows it', () => {
  const topic = 'records: [{ key: x, value: { event_id: e1, a: x, b: y } }]';
  expect(listCopies({ topic, invariant: fact('a') })).toEqual([
    ['e1', produce({ key: 'x-copy2', value: { event_id: 'e1-copy2', a: 'x-copy2', b: 'y' } })],
  ]);
});

test('an id in a header stays a UUID', () => {
  const id = '00000000-0000-4000-8000-000000000001';
  const topic = `event-id: header.ce_id, records: [{ headers: [{ ce_id: ${id} }], value: text }]`;
  expect(listCopies({ topic })).toEqual([
    [id, produce({ headers: [{ ce_id: `00002712${id.slice(8)}` }], value: 'text' })],
  ]);
});

test('a counter keeps its key, and takes a record without an event id for a new one', () => {
  const topic = 'records: [{ value: { a: 7, b: y } }]';
  expect(listCopies({ topic, invariant: `${fact('[a, b]')}, ${counter}` })).toEqual([
    [null, produce({ value: { a: 10_009, b: 'y' } })],
  ]);
});

test('a copy of a record is about another row of its read model', () => {
  const topic = 'records: [{ value: { event_id: e1, a: x, n: 1 } }]';
  const invariant = 'copy-matches-source: { copy: shop.t, topic: orders, key: a, version: n }';
  expect(listCopies({ topic, invariant })).toEqual([
    ['e1', produce({ value: { event_id: 'e1-copy2', a: 'x-copy2', n: 1 } })],
  ]);
});

test('a request is identified by its idempotency key', () => {
  expect(listCopies({ step: 'run: api, request: { idempotencyKey: k, n: 1.50 }' })).toEqual([
    ['k', { run: 'api', request: { idempotencyKey: 'k-copy2', n: { literal: '1.50' } } }],
  ]);
});

test('the records of a producer that crashes are inputs', () => {
  const { inputs, scriptedSteps } = readWorkload(toBase(bundledText('duplicate-900')));
  expect({ sources: inputs.map(({ source }) => source), scriptedSteps }).toEqual({
    sources: [0, 3],
    scriptedSteps: [],
  });
});

test('initial records before the position of a group are no inputs', () => {
  const topic = 'records: [{ value: { event_id: e1 } }, { value: { event_id: e2 } }]';
  expect(listCopies({ topic, group: 'reset: latest' })).toEqual([]);
  expect(listCopies({ topic, group: 'reset: none, committed: { 0: 1 }' })).toEqual([
    ['e2', produce({ value: { event_id: 'e2-copy2' } })],
  ]);
});
