import { expect, test } from 'vitest';
import { runStory } from './warnings/stories.ts';

const handler = (group: string, code: string, keys = '') =>
  `{ program: handler, database: shop, group: ${group}, subscribe: true, code: "${code}\\ncommit offset", ${keys} }`;
const work = 'INSERT INTO seen VALUES (:event_id)\\nUPDATE total SET n = n + 1\\neffect email\\nsend to out';
const produce = (id: string) => `{ P: { produce: { topic: orders, value: { event_id: ${id} } } } }`;
const idle = '{ run: { until: idle } }';
const handlesFirst = `{ start: v1 }, ${produce('e1')}, { run: v1 }`;

const dataInvariants = `
  - once-per-fact: { name: row, table: shop.seen, fact: event_id, topic: orders }
  - once-per-fact: { name: call, effect: email, fact: event_id, topic: orders }
  - once-per-fact: { name: record, output: out, fact: event_id, topic: orders }
  - copy-matches-source: { copy: shop.seen, topic: orders, key: event_id }
  - counter-matches-events: { counter: shop.total.n, topic: orders }`;

async function listVerdicts(
  steps: string,
  { reset = 'latest', nextCode = work, checks = dataInvariants } = {},
): Promise<string[]> {
  const { runs } = await runStory(`id: story
databases:
  shop:
    schema: |
      CREATE TABLE seen (event_id text);
      CREATE TABLE other (event_id text);
      CREATE TABLE total (n int);
      INSERT INTO total VALUES (0);
topics: { orders: { partitions: 1 }, out: { partitions: 1 } }
groups: { old: { topic: orders, reset: earliest }, new: { topic: orders, reset: ${reset} } }
processes: { v1: ${handler('old', work, 'running: false')}, v2: ${handler('new', nextCode, 'running: false')} }
invariants: ${checks}
steps: [${steps}]`);
  return runs.flatMap(({ invariants }) =>
    invariants.map(({ verdict, evidence, reason }) =>
      [
        verdict,
        ...evidence.map(({ args }) => args.fact ?? (args.key || args.expected || args.event)),
        reason?.args.group,
      ]
        .join(' ')
        .trim(),
    ),
  );
}

const lost = (id: string, count: number) => [...Array(4).fill(`violated event_id=${id}`), `violated ${count}`];
const waitsFor = (group: string) => Array(5).fill(`not-exercised ${group}`);
const deploy = `${handlesFirst}, { stop: v1 }, ${produce('e2')}, { start: v2 }`;

test('a record that the new group skips is lost, although the stopped group has not read it', async () => {
  expect(await listVerdicts(`${deploy}, ${produce('e3')}, ${idle}`)).toEqual(lost('e2', 3));
});

test('it is lost even if the new group has had nothing to write', async () => {
  expect(await listVerdicts(`${deploy}, ${idle}`)).toEqual(lost('e2', 2));
});

test('a group that the run never starts hides no loss', async () => {
  const steps = `${produce('e1')}, { start: v2 }, ${produce('e2')}, ${idle}`;
  expect(await listVerdicts(steps)).toEqual(lost('e1', 2));
});

test('the new group may still read the record', async () => {
  const steps = `{ start: v1 }, { stop: v1 }, ${produce('e1')}, { start: v2 }`;
  expect(await listVerdicts(steps, { reset: 'earliest' })).toEqual(waitsFor('new'));
});

test('a stopped group without a successor may still catch up', async () => {
  expect(await listVerdicts(`${handlesFirst}, { stop: v1 }, ${produce('e2')}`)).toEqual(waitsFor('old'));
});

test('a crashed group may still catch up', async () => {
  const steps = `${handlesFirst}, { crash: v1 }, ${produce('e2')}, { start: v2 }, ${produce('e3')}, ${idle}`;
  expect(await listVerdicts(steps)).toEqual(waitsFor('old'));
});

test('another service with the same topic and database is no successor', async () => {
  const nextCode = 'INSERT INTO other VALUES (:event_id)';
  expect(await listVerdicts(`${deploy}, ${produce('e3')}, ${idle}`, { nextCode })).toEqual(waitsFor('old'));
});

test.each([
  ['has processed them', 'earliest', work, 'holds'],
  ['has skipped one', 'latest', work, 'violated e2'],
  ['is another service', 'earliest', 'INSERT INTO other VALUES (:event_id)', 'violated e2'],
  ['only reads', 'earliest', 'SELECT 1', 'violated e2'],
  ['does only a part of its work', 'earliest', 'INSERT INTO seen VALUES (:event_id)', 'violated e2'],
])('drained, if a stopped group has unread records and the new group %s', async (_, reset, nextCode, verdict) => {
  const steps = `${deploy}, ${produce('e3')}, ${idle}`;
  expect(await listVerdicts(steps, { reset, nextCode, checks: '[drained]' })).toEqual([verdict]);
});
