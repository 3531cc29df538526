import { expect, test } from 'vitest';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';

const setup = `id: x
databases: {db: {schema: history}}
topics: {t: {partitions: 2}, retry: {partitions: 1}}
actors: {P: {database: db}}
events:
  e1: {topic: t, value: {event_id: e1, n: 1}}
  e2: {topic: t, value: {event_id: e1, n: 2}}
  copy: {topic: t, partition: 1, value: {event_id: e1, n: 1}}
steps:
  - {P: SELECT 1 AS n, as: rows}
`;
const batch = 'P: {produce: {event: e1, count: 2}}';

test.each([
  [[batch, 'P: {enqueue: {event: e1, count: 3}}, as: q'], [{ id: 'e1-1', why: 'count', line: 11 }]],
  [['P: {produce: e1}, each: rows'], [{ id: 'e1', why: 'each', line: 11 }]],
  [
    [`P: {produce: {topic: t, value: {event_id: a, n: "\${each.n}"}}}, each: rows`],
    [{ id: 'a', why: 'each', line: 11 }],
  ],
  [['P: {produce: e1}', 'P: {produce: e2}'], [{ id: 'e1', why: 'events', line: 11 }]],
  [['P: {produce: e1}', 'P: {produce: e1}', 'P: {produce: copy}', batch], []],
  [['P: {produce: e1}', 'P: {produce: {event: e1, value: {event_id: e1, n: 3}}}'], []],
  [[`${batch}, fault: lost-reply`, batch], []],
  [[`${batch}, expect: {error: REQUEST_TIMED_OUT}`, batch], []],
  [[batch, 'P: {produce: {event: e1, count: 2, topic: retry}}'], []],
  [[`P: {produce: {topic: t, value: {event_id: "e\${each.n}"}}}, each: rows`], []],
])('%j warns of %j', (steps, expected) => {
  const loaded = loadScenario(setup + steps.map((step) => `  - {${step}}\n`).join(''));
  const found =
    loaded.kind === 'scenario'
      ? loaded.warnings.filter(({ code }) => code === 'repeated-event-id')
      : loaded.diagnostics;
  expect(found.map(({ args }) => args)).toEqual(expected);
});

test.each([
  ['{event: e1, count: 2}', batch, [{ id: 'e1-1', why: 'count', line: 3 }]],
  ['{event: e1, count: 2}, {event: e1, count: 3}', 'P: BEGIN', [{ id: 'e1-1', why: 'count', line: 3 }]],
  ['e1', 'P: {produce: e2}', [{ id: 'e1', why: 'events', line: 3 }]],
  ['e1, e2', 'P: BEGIN', [{ id: 'e1', why: 'events', line: 3 }]],
  ['e1, e1', 'P: {produce: copy}', []],
])('the initial records %s and %s warn of %j, once for all branches', (records, step, expected) => {
  const text = setup.replace('partitions: 2', `partitions: 2, records: [${records}]`);
  const loaded = loadScenario(`${text}  - {${step}}\nbranches: {a: {steps: [say: a]}, b: {steps: [say: b]}}`);
  const found =
    loaded.kind === 'scenario'
      ? loaded.warnings.filter(({ code }) => code === 'repeated-event-id')
      : loaded.diagnostics;
  expect(found.map(({ args }) => args)).toEqual(expected);
});

test('a copy with an extra field is a deliberate duplicate', () => {
  const loaded = loadScenario(`${setup.replace('n: 2', 'n: 1, attempt: 2')}  - P: {produce: e1}\n  - P: {produce: e2}`);
  expect(loaded.kind === 'scenario' && loaded.warnings.filter(({ code }) => code === 'repeated-event-id')).toEqual([]);
});
