import { expect, test } from 'vitest';
import { onScenario } from '../../../support/on-scenario.ts';

const handlerOf = (value: string) => `databases: { d: { schema: CREATE TABLE seen (event_id text) } }
topics: { t: { partitions: 1, records: [{ value: { event_id: e1 } }, { value: ${value} }] } }
groups: { g: { topic: t, reset: earliest } }
processes:
  h: { program: handler, database: d, group: g, code: "INSERT INTO seen VALUES (:event_id)\\ncommit offset" }
invariants: [drained]
steps: [{ run: h, times: 3 }]
end: { violates: [drained] }`;

test('a record that is not JSON is named as such, and not as a syntax error', async () => {
  const { code, out, err } = await onScenario(handlerOf(`'{"event_id": '`), 'run');
  expect(out).toContain('INSERT INTO seen: record 1 of t partition 0 is not valid JSON, so :event_id has no value');
  expect(out).toContain('it is not valid JSON, and each delivery fails');
  expect([code, out.includes('42601'), err]).toEqual([0, false, '']);
});

test.each([
  ['null', 'is a tombstone, so :event_id has no value'],
  ['{ id: e2 }', 'has no field "event_id"'],
])('the value %s', async (value, text) => {
  expect((await onScenario(handlerOf(value), 'run')).out).toContain(text);
});

const record = (id: string) => `{ topic: t, key: k, value: { event_id: ${id} } }`;
const overtaking = `
  - { P: { enqueue: ${record('a')} }, as: first }
  - { P: { enqueue: ${record('b')} }, as: second }
  - { P: { ack: first }, fault: lost-request }
  - { P: { ack: second } }`;

test.each([
  [
    'a retry after a later record',
    `${overtaking}\n  - P: { ack: first }`,
    'because a later record of P is already stored',
  ],
  [
    'a record after a gap',
    `\n  - P: { produce: ${record('w')} }${overtaking}`,
    'accepts only the next sequence number',
  ],
  [
    'a producer that misses new partitions',
    `[{ P: { produce: ${record('a')} } }, { add-partitions: { topic: t, partitions: 2 } }, { P: { produce: ${record('b')} }, expect: { log: { t: { 0: [] } } } }]`,
    'P does not know the added partitions of t yet; put "advance: 5min"',
  ],
  [
    'a record without an id',
    '[{ P: { produce: { topic: t, value: { id: a } } }, expect: { log: { t: { 0: [a] } } } }]',
    'NULL means that record 0 of t partition 0 has no event id (value.event_id)',
  ],
])('a failed run explains %s', async (_, steps, text) => {
  const scenario = `topics: { t: { partitions: 1 } }\nsteps: ${steps}`;
  expect((await onScenario(scenario, 'run')).out).toContain(text);
  expect((await onScenario(scenario, 'test')).out).toContain(text);
});

test('a run that passes explains nothing', async () => {
  const scenario = `topics: { t: { partitions: 1 } }
steps: ${overtaking}
  - { P: { ack: first }, expect: { error: OUT_OF_ORDER_SEQUENCE_NUMBER } }`;
  const { code, out } = await onScenario(scenario, 'run');
  expect([code, out.includes('refuses')]).toEqual([0, false]);
});
