import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { buildInitialContents } from '../../../../src/simulator/engine/kafka-contents.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';

const now = Date.UTC(2030, 0, 1);

function contentsOf(text: string) {
  const loaded = loadScenario(text);
  if (loaded.kind !== 'scenario') throw new Error(JSON.stringify(loaded.diagnostics));
  return buildInitialContents(loaded.scenario, loaded.scenario.branches[0]!, now);
}

test('the first lesson has both copies of its event, although the publisher crashes between them', async () => {
  const { contents, executedSteps } = await contentsOf(
    readFileSync(new URL('../../../../scenarios/duplicate-900.yaml', import.meta.url), 'utf8'),
  );
  const copy = { topic: 'tickets.status.v1', partition: 1, key: 'ticket-42', headers: [], timestamp: now };
  const value = expect.stringContaining('"event_id":"event-ticket-900"');
  expect({ executedSteps, records: contents.records }).toEqual({
    executedSteps: 4,
    records: [0, 1].map((offset) => ({ ...copy, offset, value })),
  });
});

const setup = `
id: small
broker: { group.initial.rebalance.delay.ms: 0 }
databases: { db: { schema: history } }
topics:
  t: { partitions: 1, records: [{ key: old, value: v, timestamp: "2026-10-02T09:00:00Z" }] }
groups:
  g: { topic: t, reset: earliest, committed: { 0: 1 } }
actors:
  p: { database: db }
steps:
`;
const send = (key: string, rest = '') => `  - { p: { produce: { topic: t, key: "${key}", value: v } }${rest} }\n`;

test('the set-up has settings, offsets, and records that keep their age', async () => {
  const record = { topic: 't', partition: 0, value: 'v', headers: [] };
  expect(await contentsOf(setup + send('new'))).toEqual({
    executedSteps: 1,
    contents: {
      settings: { 'group.initial.rebalance.delay.ms': 0 },
      topics: [expect.objectContaining({ name: 't', partitions: 1, config: {} })],
      records: [
        { ...record, offset: 0, key: 'old', timestamp: now - 86_400_000 },
        { ...record, offset: 1, key: 'new', timestamp: now },
      ],
      offsets: [{ group: 'g', topic: 't', partition: 0, offset: 1 }],
    },
  });
});

test.each([
  ['a lost reply stores the record', send('a', ', fault: { produce: lost-reply }') + send('b'), 2, 'old a b'],
  ['a lost request is retried', send('a', ', fault: { produce: lost-request }') + send('b'), 2, 'old a b'],
  ['a failed send stores nothing', send('a', ', fault: { kind: lost-request, retries: fail }') + send('b'), 2, 'old b'],
  ['a delay ends the steps', send('a') + send('b', ', fault: { produce: { delay: 1s } }'), 1, 'old a'],
  ['SQL ends them', `${send('a')}  - { p: SELECT 1 AS n, as: row }\n${send('${row.n}')}`, 1, 'old a'],
  ['the clock ends them', `  - advance: 1s\n${send('a')}`, 0, 'old'],
  ['a step may use an earlier record', send('a', ', as: sent') + send('${sent.offset}'), 2, 'old a 1'],
  [
    'a value that a crash has wiped ends them',
    `${send('a', ', as: s')}  - restart: p\n${send('${s.key}')}`,
    2,
    'old a',
  ],
])('%s', async (_, steps, played, keys) => {
  const { contents, executedSteps } = await contentsOf(setup + steps);
  expect([executedSteps, contents.records.map(({ key }) => key).join(' ')]).toEqual([played, keys]);
});
