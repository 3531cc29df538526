import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { diagnosticSentence } from '../../../../src/simulator/report/errors/diagnostics.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { loadValidScenario } from '../../../support/play.ts';

const setup = `id: repeats
databases: { db: { schema: history } }
topics: { t: { partitions: 1 } }
events: { a: { topic: t, value: a }, b: { topic: t, value: b } }
processes: { api: { program: endpoint, database: db, code: SELECT 1 } }
actors: { A: { database: db } }
define: { twice: [{ sql: SELECT 1, times: 2 }, SELECT 2], both: [{ produce: [a, b] }] }
`;

function expand(steps: string): string[] {
  const nodes = loadValidScenario(`${setup}steps: [${steps}]`).branches[0]?.stepNodes ?? [];
  return nodes.map((node) => stringify(node.toJSON(), { collectionStyle: 'flow', lineWidth: 0 }).trim());
}

test.each([
  [
    '{ run: api, request: { n: 1 }, times: 3, say: hi, label: x, fault: { sql: lost-reply }, expect: { count: 1 } }',
    '{ run: api, request: { n: 1 }, say: hi, label: x, fault: { sql: lost-reply } }',
    '{ run: api, request: { n: 1 } }',
    '{ run: api, request: { n: 1 }, expect: { count: 1 } }',
  ],
  ['{ run: api, times: 1, say: hi, expect: {} }', '{ run: api, say: hi, expect: {} }'],
  [
    '{ A: SELECT $1, params: [p], as: v, times: 2 }',
    '{ A: SELECT $1, params: [ p ], as: v }',
    '{ A: SELECT $1, params: [ p ] }',
  ],
  [
    '{ P: { produce: [a, { event: b, key: k }] }, say: hi, expect: {} }',
    '{ P: { produce: a }, say: hi }',
    '{ P: { produce: { event: b, key: k } }, expect: {} }',
  ],
  ['{ P: { produce: [a, b] }, times: 2 }', ...['a', 'b', 'a', 'b'].map((event) => `{ P: { produce: ${event} } }`)],
  ['{ A: { do: twice }, times: 2 }', ...[1, 1, 2, 1, 1, 2].map((number) => `{ A: SELECT ${number} }`)],
  ['{ P: { do: both } }', '{ P: { produce: a } }', '{ P: { produce: b } }'],
])('%s', (step, ...expanded) => {
  expect(expand(step)).toEqual(expanded);
});

test('a list of faults for produce is not a list of records', () => {
  const step =
    '{ P: { produce: { event: a, count: 2 } }, fault: { produce: [ { kind: lost-reply }, { kind: lost-reply, occurrence: 2 } ] } }';
  expect(expand(step)).toEqual([step]);
});

test('an actor named times keeps its modifier unless', () => {
  const text = `${setup.replace('A: {', 'times: {')}steps: [{ times: SELECT 1, as: v }, { unless: v, times: SELECT 2 }]`;
  const steps = loadValidScenario(text).branches[0]?.steps ?? [];
  expect(steps.map((step) => 'actor' in step && [step.actor, step.unless])).toEqual([
    ['times', undefined],
    ['times', 'v'],
  ]);
});

test.each([
  ['{ run: api, times: 0 }', 'expected a whole number from 1 to 1000'],
  ['{ run: api, times: 1001 }', 'expected a whole number from 1 to 1000'],
  ['{ run: nobody, times: 3 }', 'no process "nobody"'],
  ['{ P: { produce: [a, nothing] } }', 'no event "nothing"'],
  ['{ P: { produce: [] } }', 'found a list'],
  ['{ start: A }', 'for the actor A, write "restart: A"'],
  ['{ run: { until: idle }, fault: { sql: lost-reply } }', '"fault"'],
  [Array(200).fill('{ run: api, times: 1000 }').join(), 'expected'],
])('one error for %s', (steps, part) => {
  const loaded = loadScenario(`${setup}steps: [${steps}]`);
  const diagnostics = loaded.kind === 'diagnostics' ? loaded.diagnostics : [];
  expect(diagnostics.map((diagnostic) => diagnosticSentence(diagnostic, 'en'))).toEqual([
    expect.stringContaining(part),
  ]);
});
