import { afterAll, beforeAll, expect, test } from 'vitest';
import type { PgliteServer } from '../../../../src/servers/postgres/pglite/pglite-server.ts';
import { renderText } from '../../../../src/simulator/report/run-report/render.ts';
import { loadValidScenario, play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

let server: PgliteServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

/** The report for a scenario in which no participant runs a program. */
async function printed(steps: string, invariants = '[drained]'): Promise<string[]> {
  const text = `id: small
title: small
teaches: small
databases: {shop: {schema: "CREATE TABLE biz (event_id text)", roles: {effect: biz}}}
topics: {t: {partitions: 1}}
events: {e1: {topic: t, key: k, value: {event_id: e1}}}
groups: {g: {topic: t, reset: earliest, committed: {0: 0}}}
actors: {C1: {database: shop, group: g}}
invariants: ${invariants}
steps:
  - W1: {produce: e1}
  - C1: fetch
${steps}`;
  const run = await play(server, text);
  const options = { target: 'small', variant: null, lang: 'en' } as const;
  return renderText(
    { scenario: loadValidScenario(text), runs: [run], options },
    { columns: 80, color: 0, tables: 'none' },
  ).split('\n');
}

const headed = (heading: string, result: string) => heading + result.padStart(80 - heading.length);

test('an outcome does not mention an offset that a later step commits', async () => {
  const lines = await printed(`  - C1: INSERT INTO biz VALUES ('e1')
    concludes: applied
  - C1: {commit-offset: 1}`);
  expect(lines).toContain(headed('3  C1 inserts into biz', '1 row · applied'));
  expect(lines.filter((line) => /offset (stays|is not)/.test(line))).toEqual([]);
});

test.each([
  ['a statement', 'C1: INSERT INTO biz VALUES (${each.event})', "   INSERT INTO biz VALUES ('e1')"],
  [
    'a record',
    'C1: {produce: {topic: t, value: {event_id: "${each.event}"}, key: "${each.key}"}}',
    headed('5  C1 sends e1', 'offset 1'),
  ],
  [
    'an effect',
    'C1: {effect: {name: mail, event: "${each.event}"}}',
    headed('5  C1 makes an external call: mail', 'e1'),
  ],
])('%s with expressions shows their evaluated values', async (_, step, line) => {
  const lines = await printed(`  - C1: {seek: {offset: 0}}
  - C1: fetch
    as: records
  - ${step}
    each: records`);
  expect(lines).toContain(line);
});

test('the ack for an inline record names the event that it contains', async () => {
  const lines = await printed('  - C1: {produce: {topic: t, key: a, value: {event_id: x9}}}');
  expect(lines).toContain(headed('3  C1 sends x9', 'offset 1'));
});

test('values that the heading shows are not repeated', async () => {
  const lines = await printed("  - C1: INSERT INTO biz VALUES ('e1')");
  expect(lines.slice(3, 10)).toEqual([
    headed('1  W1 sends e1', 'offset 0'),
    '',
    headed('2  C1 reads from Kafka', 'e1 at offset 0'),
    '',
    headed('3  C1 inserts into biz', '1 row'),
    "   INSERT INTO biz VALUES ('e1')",
    '',
  ]);
});

test('an unknown outcome leaves the offset where it is', async () => {
  const lines = await printed(`  - C1: INSERT INTO biz VALUES ('e1')
    concludes: unknown`);
  expect(lines.join('\n')).toContain(
    '   C1 returns unknown\n   no confirmed success and no offset commit: the record can be redelivered',
  );
});

test('distinguishes a COMMIT that returns ROLLBACK from a successful one', async () => {
  const lines = await printed(`  - C1: BEGIN
  - C1: INSERT INTO biz VALUES ('e1')
    fault: {error: 40P01}
  - C1: COMMIT`);
  expect(lines.join('\n')).toContain(
    '   ✗ commit: the reply was ROLLBACK: the transaction had been aborted\n   ▶ the client sees no error; the server has rolled back',
  );
});

test('a scenario without autonomous participants has no extra final step', async () => {
  const lines = await printed('  - C1: {commit-offset: 1}');
  expect(lines.filter((line) => /^\d/.test(line)).map((line) => line.slice(0, 3))).toEqual(['1  ', '2  ', '3  ']);
  expect(lines).toContain('   ✓ Invariant drained holds. The run ended as expected.');
});

test('a long invariant name is separated from its verdict, and a query invariant cites no step', async () => {
  const own = '{name: an-invariant-with-a-long-name, sql: SELECT event_id FROM biz, message: There is a row}';
  const lines = await printed("  - C1: INSERT INTO biz VALUES ('e1')", `[one-row-per-event, ${own}]`);
  expect(lines).toContain('   ✓ Invariant one-row-per-event holds.');
  expect(lines).toContain('   ✗ Invariant an-invariant-with-a-long-name is violated:');
  expect(lines).toContain('     There is a row (event_id=e1)');
});

test.each([
  [
    '${found}',
    'there are 2 rows with the columns id, n; write first, last or a number from 0, then one of these names',
  ],
  [
    '${found.7.id}',
    'there are 2 rows with the columns id, n; write first, last or a number from 0, then one of these names',
  ],
  ['${none.first.id}', 'there are no rows'],
  [
    '${poll.0.nope}',
    'there is 1 record with the fields topic, partition, offset, next, key, event, value, headers; write first, last or a number from 0, then one of these names',
  ],
])('%s has no value, and the report shows what it has instead', async (expression, said) => {
  const lines = await printed(`  - C1: SELECT * FROM (VALUES (1, 2), (3, 4)) AS rows (id, n)
    as: found
  - C1: SELECT event_id FROM biz
    as: none
  - C1: {seek: {partition: 0, offset: 0}}
  - C1: fetch
    as: poll
  - C1: SELECT ${expression}::text`);
  const text = lines.map((line) => line.trim()).join(' ');
  expect(text).toContain(`skipped: ${expression} has no value here: ${said}`);
});
