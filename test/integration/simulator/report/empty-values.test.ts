import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runScenario } from '../../../../src/index.ts';
import { cli, inFolder } from '../../../support/cli.ts';

const pay = 'INSERT INTO payments VALUES (:event_id)';
const oncePerFact = '{ once-per-fact: { table: shop.payments, fact: event_id, topic: orders } }';
const sendOnce = '{ web: { produce: { topic: orders, value: { event_id: "ID" } } } }';

const scenario = (code: string, invariant: string, steps: string) => `id: empty
databases: { shop: { schema: CREATE TABLE payments (event_id text), roles: { effect: payments } } }
topics: { orders: { partitions: 1 } }
groups: { billing: { topic: orders, reset: earliest } }
processes: { billing: { program: handler, database: shop, group: billing, code: "${code}" } }
invariants: [${invariant}]
steps: [${steps}]`;

const duplicated = scenario(
  `${pay}; commit offset`,
  `one-row-per-event, ${oncePerFact}`,
  `${sendOnce}, ${sendOnce}, { run: billing }, { run: billing }`,
);
const lost = scenario(
  `commit offset; ${pay}`,
  'no-lost-event',
  `${sendOnce}, { run: billing, fault: { sql: crash-before } }`,
);
const charged = scenario(
  'effect charge; commit offset',
  'effect-once',
  `${sendOnce}, { run: billing, fault: { effect: crash-after } }, { restart: billing }, { run: billing }`,
);
const repeated = `${scenario(`${pay}; commit offset`, oncePerFact, `${sendOnce}, { run: billing }`)}
survives: [duplicates]`;

function printReport(args: readonly string[], yaml: string): Promise<string> {
  return inFolder(async (cwd) => {
    writeFileSync(join(cwd, 's.yaml'), yaml);
    const { out, err } = await cli([...args, 's.yaml'], { cwd });
    return `${out} ${err}`.replace(/\s+/g, ' ');
  });
}

test.each([
  ['run', duplicated, ['web sends ""', '"" at offset 1', '[0: ""]', '"" has 2 rows', 'for event_id=""']],
  ['run --lang ru', duplicated, ['читает "", offset 0', 'событие "" записано']],
  ['run', lost, ['"" is lost', 'never applied "":']],
  ['run', charged, ['effect charge ""', 'charge for ""']],
  ['explore --max-faults 0', repeated, ['The producer sent "" twice', 'duplicate of "" arrived']],
])('%s shows an empty event id in quotes (%#)', async (command, yaml, phrases) => {
  const report = await printReport(command.split(' '), yaml.replaceAll('ID', ''));
  for (const phrase of phrases) expect(report).toContain(phrase);
});

test('an id of spaces is quoted too, and any other is not', async () => {
  expect(await printReport(['run'], lost.replace('ID', ' '))).toContain('" " is lost');
  expect(await printReport(['run'], lost)).toContain(' ID is lost');
});

test('a stored result keeps the bare id', async () => {
  const { problems } = await runScenario({ yaml: duplicated.replaceAll('ID', '') });
  expect(JSON.stringify(problems)).toContain('not announced.  has 2 rows');
});
