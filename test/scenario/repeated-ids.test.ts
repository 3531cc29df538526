import { expect, test } from 'vitest';
import { loadScenario } from '../../src/scenario/load.js';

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
